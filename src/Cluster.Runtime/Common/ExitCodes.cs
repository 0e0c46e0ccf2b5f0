namespace ActorCluster.Common;

/// <summary>Exit codes of a node's process.</summary>
internal static class ExitCodes
{
    /// <summary>The node left in good order.</summary>
    public const int Left = 0;

    /// <summary>Refused at start: one line says why.</summary>
    public const int Refused = 64;

    /// <summary>A broken invariant.</summary>
    public const int Invariant = 70;

    /// <summary>The node was downed while it was running, and should be restarted.</summary>
    public const int Down = 75;

    /// <summary>
    /// The database was unavailable for longer than <c>Cluster:Node:FrozenMax</c>. The node should be restarted.
    /// </summary>
    public const int StoreMissed = 76;

    /// <summary>Another store than before: an operator is needed.</summary>
    public const int StoreMismatch = 78;
}
