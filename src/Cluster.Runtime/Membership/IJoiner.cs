using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>Makes an incarnation a member in the membership table. Each hosting mode has its own.</summary>
internal interface IJoiner
{
    /// <summary>What the join waits for; null if it does not wait. Thread-safe.</summary>
    string? WaitsFor { get; }

    /// <summary>While true, this node downs nobody: it is still finding out whether its rows are those of a running cluster.</summary>
    bool SuspendsDowning(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now) => false;

    /// <summary>Takes the next step of the join.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable; retry the step.</exception>
    Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now);
}

/// <summary>The result of a step.</summary>
/// <param name="IsMember">This node is a member.</param>
/// <param name="End">Set if this incarnation cannot become a member.</param>
/// <param name="WaitReason">A new reason for waiting, to be logged.</param>
internal readonly record struct JoinOutcome(bool IsMember = false, NodeEnd? End = null, string? WaitReason = null);
