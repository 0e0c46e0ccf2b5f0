namespace ActorCluster.Gateway;

/// <summary>
/// A create, join or leave command whose reply has not been sent yet. <see cref="StayOrder"/> keeps these in order.
/// </summary>
internal sealed class Stay(bool isLeave)
{
    public bool IsLeave => isLeave;

    /// <summary>
    /// The action that sends the reply and updates the room's stream; null until the command has completed.
    /// </summary>
    public Action? Outcome { get; set; }
}
