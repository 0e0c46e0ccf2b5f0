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

    /// <summary>Declared out while it lived: start me again.</summary>
    public const int Down = 75;

    /// <summary>Without the store for longer than <c>Cluster:Node:FrozenMax</c>: start me again.</summary>
    public const int StoreMissed = 76;

    /// <summary>Another store than before: an operator is needed.</summary>
    public const int StoreMismatch = 78;
}
