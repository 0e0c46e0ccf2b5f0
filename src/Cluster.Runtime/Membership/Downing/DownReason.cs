namespace ActorCluster.Membership;

/// <summary>Why an incarnation may be downed.</summary>
internal enum DownReason
{
    /// <summary>Its process has ended: its lock could be taken.</summary>
    Crashed,

    /// <summary>It has written no heartbeat for a long time, while the deciding node wrote all of its own.</summary>
    Silent,

    /// <summary>
    /// It is unreachable and writes no heartbeat: it is paused, or has lost both its links and the database. It can
    /// neither down others first nor read that it is down.
    /// </summary>
    Unresponsive,

    /// <summary>A member cannot reach it.</summary>
    Partitioned,

    /// <summary>It runs a shard that another member runs too.</summary>
    DuplicateShard,
}
