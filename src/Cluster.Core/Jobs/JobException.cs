namespace ActorCluster.Jobs;

/// <summary>The ledger cannot be used now: the store is away, the queue is full, or this node is no member.</summary>
/// <param name="message">Which of them.</param>
/// <param name="mayHaveTakenEffect">The store did not answer.</param>
public sealed class JobException(string message, bool mayHaveTakenEffect) : Exception(message)
{
    /// <summary>The store did not answer: repeat the call with the same id.</summary>
    public bool MayHaveTakenEffect { get; } = mayHaveTakenEffect;
}
