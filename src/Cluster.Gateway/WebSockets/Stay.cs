namespace ActorCluster.Gateway;

/// <summary>A create, join or leave that the client has not been told of yet.</summary>
internal sealed class Stay(bool isLeave)
{
    public bool IsLeave => isLeave;

    /// <summary>What is to be done when its turn comes; null while that is not known.</summary>
    public Action? Outcome { get; set; }
}
