namespace ActorCluster.Common;

/// <summary>Exit codes of a node's process.</summary>
internal static class ExitCodes
{
    /// <summary>The node left gracefully.</summary>
    public const int Left = 0;

    /// <summary>The start was rejected. One log line gives the reason.</summary>
    public const int Rejected = 64;

    /// <summary>An internal error occurred, such as a violated invariant.</summary>
    public const int Invariant = 70;

    /// <summary>The node was downed while it was running, and should be restarted.</summary>
    public const int Down = 75;

    /// <summary>
    /// The database was unavailable for longer than <c>Cluster:Node:FrozenMax</c>. The node should be restarted.
    /// </summary>
    public const int StoreUnavailable = 76;

    /// <summary>The database is not the expected one. An operator must intervene.</summary>
    public const int StoreMismatch = 78;
}
