namespace ActorCluster.Downing;

/// <summary>
/// Selects which side of a network partition should survive. A side <i>acts</i> by downing the members that it cannot
/// reach. The database lets only the first side act, so a wrong choice costs time but never data.
/// </summary>
/// <remarks>
/// It must be a pure function that returns at once. It is consulted only about competing sides: a node that has
/// crashed, or has lost the database too, is downed without it.
/// </remarks>
public interface ISplitBrainResolver
{
    /// <summary>
    /// The resolver's name, which must be the same on all nodes. A node with a different one is rejected at startup.
    /// </summary>
    string Name { get; }

    /// <summary>
    /// Returns how long this side lets others act first before it downs the unreachable members, counted from
    /// <c>Cluster:Downing:StableAfter</c>.
    /// </summary>
    /// <returns>
    /// Zero to one minute. If one side should act before another, their waits must differ by at least a second. Null
    /// means that this side never acts, and that its nodes stop.
    /// </returns>
    TimeSpan? Wait(Side side);
}
