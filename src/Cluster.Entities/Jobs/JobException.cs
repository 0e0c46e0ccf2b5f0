namespace ActorCluster.Jobs;

/// <summary>
/// The job table cannot be used now: the database is unavailable, the queue is full, or this node is not a member.
/// </summary>
/// <param name="message">The cause.</param>
/// <param name="mayHaveTakenEffect">Whether the outcome is unknown because the database did not respond.</param>
public sealed class JobException(string message, bool mayHaveTakenEffect) : Exception(message)
{
    /// <summary>
    /// Whether the outcome is unknown because the database did not respond. If so, retry the call with the same id.
    /// </summary>
    public bool MayHaveTakenEffect { get; } = mayHaveTakenEffect;
}
