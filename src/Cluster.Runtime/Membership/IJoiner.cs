using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>A way by which a life becomes a member by the store's word.</summary>
internal interface IJoiner
{
    /// <summary>What it waits for; null for nothing. Thread-safe.</summary>
    string? WaitsFor { get; }

    /// <summary>While true, this node downs nobody: it is still finding out whether its rows are those of a running cluster.</summary>
    bool SuspendsDowning(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now) => false;

    /// <summary>One step.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; the step is to be repeated.</exception>
    Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now);
}

/// <summary>What came of a step.</summary>
/// <param name="IsMember">This node is a member.</param>
/// <param name="End">It cannot become one in this life.</param>
/// <param name="WaitReason">What it waits for since now.</param>
internal readonly record struct JoinOutcome(bool IsMember = false, NodeEnd? End = null, string? WaitReason = null);
