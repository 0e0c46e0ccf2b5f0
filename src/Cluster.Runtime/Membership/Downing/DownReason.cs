namespace ActorCluster.Membership;

/// <summary>Why a life may be declared out.</summary>
internal enum DownReason
{
    /// <summary>Its process has ended: the lock that ends with it could be taken.</summary>
    Crashed,

    /// <summary>It has not written its pulse for long, while whoever says so wrote all of its own.</summary>
    Silent,

    /// <summary>A member does not hear it, and its pulse stands still: it is frozen, or has lost its links and the store. It can neither be first to declare anybody out nor read that it is out.</summary>
    Unresponsive,

    /// <summary>A member does not hear it.</summary>
    Partitioned,

    /// <summary>It runs a shard that another member runs too.</summary>
    DuplicateShard,
}
