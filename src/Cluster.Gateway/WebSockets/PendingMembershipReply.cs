namespace ActorCluster.Gateway;

/// <summary>
/// A create, join or leave command whose reply has not been sent yet. <see cref="MembershipReplyOrder"/> keeps these in
/// order.
/// </summary>
internal sealed class PendingMembershipReply(bool isLeave)
{
    public bool IsLeave => isLeave;

    /// <summary>
    /// The action that sends the reply and updates the room's stream; null until the command has completed.
    /// </summary>
    public Action? Send { get; set; }
}
