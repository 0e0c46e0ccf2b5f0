using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// Makes an incarnation (one run of a node) a member in the membership table. There is one implementation for a cluster
/// that ActorCluster runs, one for a cluster that the application runs, and one for the standalone downing provider.
/// </summary>
internal interface IJoiner
{
    /// <summary>What the join waits for; null if it does not wait. Thread-safe.</summary>
    string? WaitsFor { get; }

    /// <summary>
    /// Whether this node must not down other nodes yet, because it is still finding out whether its database is a copy
    /// of a running cluster's database.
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
