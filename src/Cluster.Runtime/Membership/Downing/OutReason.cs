namespace ActorCluster.Membership;

/// <summary>Why a life may be declared out.</summary>
internal enum OutReason
{
    /// <summary>Its process has ended: the lock that ends with it could be taken.</summary>
    Dead,

    /// <summary>It has not written its pulse for long, while whoever says so wrote all of its own.</summary>
    Silent,

    /// <summary>A member does not hear it, and its pulse stands still: it is frozen, or has lost its links and the store. It can neither be first to declare anybody out nor read that it is out.</summary>
    Lost,

    /// <summary>A member does not hear it.</summary>
    CutOff,

    /// <summary>It runs a shard that another member runs too.</summary>
    Twin,
}
