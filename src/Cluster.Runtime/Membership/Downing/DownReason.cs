namespace ActorCluster.Membership;

/// <summary>Why an incarnation, which is one run of a node, may be downed.</summary>
internal enum DownReason
{
    /// <summary>Its process has ended: another node could take the lock that the process holds while it runs.</summary>
    Crashed,

    /// <summary>
    /// It has written no database heartbeat for a long time, while the deciding node could reach the database
    /// throughout.
    /// </summary>
    Silent,

    /// <summary>
    /// It is unreachable and writes no database heartbeat: it is paused, or has lost both its links and the database.
    /// In that state it cannot down other nodes, and cannot read in the database that it was downed.
    /// </summary>
    Unresponsive,

    /// <summary>A member cannot reach it.</summary>
    Partitioned,

    /// <summary>It runs a shard that another member runs too.</summary>
    DuplicateShard,
}
