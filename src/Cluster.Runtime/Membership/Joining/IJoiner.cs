using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>Makes an incarnation a member in the membership table. Each hosting mode has its own.</summary>
internal interface IJoiner
{
    /// <summary>What the join waits for; null if it does not wait. Thread-safe.</summary>
    string? WaitsFor { get; }

    /// <summary>
    /// Whether this node must not down any other yet, because it is still finding out whether its database is a copy of
    /// a running cluster's.
    /// </summary>
    bool SuspendsDowning(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now) => false;

    /// <summary>Takes the next step of the join.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable; retry the step.</exception>
    Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now);
}

/// <summary>The result of one step of a join. The default value means that the join continues.</summary>
/// <param name="IsMember">Whether this node has become a member.</param>
/// <param name="End">Set if this incarnation cannot become a member.</param>
/// <param name="WaitReason">A new reason for waiting, to be logged.</param>
internal readonly record struct JoinOutcome(bool IsMember = false, NodeEnd? End = null, string? WaitReason = null);
