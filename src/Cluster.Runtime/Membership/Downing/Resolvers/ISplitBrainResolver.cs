namespace ActorCluster.Downing;

/// <summary>
/// Selects which side of a network partition should survive. A side <i>acts</i> by downing the members that it cannot
/// reach. The database lets only the first side act, so a wrong choice costs time but never data.
/// </summary>
/// <remarks>
/// <see cref="Wait"/> must be a pure function that returns at once. The resolver is consulted only when several sides
/// could survive: a node that has crashed, or has lost both its links and the database, is downed without asking the
/// resolver.
/// </remarks>
public interface ISplitBrainResolver
{
    /// <summary>
    /// The resolver's name, which must be the same on all nodes. A node with a different one is rejected at startup.
    /// </summary>
    string Name { get; }

    /// <summary>
    /// Returns how long this side waits before it downs the unreachable members, which gives other sides the chance to
    /// act first. The wait begins when the partition has lasted for <c>Cluster:Downing:StableAfter</c>.
    /// </summary>
    /// <remarks>
    /// If it throws, or returns a wait that is negative or longer than a minute, the larger side survives, 6 s later
    /// than usual, and the diagnostics report the error.
    /// </remarks>
    /// <returns>
    /// Zero to one minute. If one side should act before another, their waits must differ by at least a second. Null
    /// means that this side never acts, and that its nodes leave the cluster.
    /// </returns>
    TimeSpan? Wait(Side side);
}
