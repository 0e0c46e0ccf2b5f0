using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>A way by which a life becomes a member by the store's word.</summary>
internal interface IJoining
{
    /// <summary>What it waits for; null for nothing. Thread-safe.</summary>
    string? WaitsFor { get; }

    /// <summary>While true, this node downs nobody: it is still finding out whether its rows are those of a running cluster.</summary>
    bool HoldsVerdicts(Roster roster, LifeWatch watch, TimeSpan now) => false;

    /// <summary>One step.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; the step is to be repeated.</exception>
    Task<JoinOutcome> NextAsync(Roster roster, LifeWatch watch, TimeSpan now);
}

/// <summary>What came of a step.</summary>
/// <param name="IsIn">This node is a member.</param>
/// <param name="End">It cannot become one in this life.</param>
/// <param name="News">What it waits for since now.</param>
internal readonly record struct JoinOutcome(bool IsIn = false, NodeEnd? End = null, string? News = null);
