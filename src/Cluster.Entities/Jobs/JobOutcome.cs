using ActorCluster.Common;
using ActorCluster.Persistence;

namespace ActorCluster.Jobs;

/// <summary>The outcome of one attempt of a job.</summary>
/// <param name="State">The job's next state.</param>
/// <param name="Text">The result, or the reason why the attempt ended.</param>
/// <param name="Failures">How many of the job's attempts it uses up.</param>
/// <param name="Pause">The delay before the next attempt.</param>
internal sealed record JobOutcome(JobState State, string Text, int Failures = 0, TimeSpan Pause = default)
{
    /// <summary>The node has stopped the attempt. The job is queued again, and no failure is counted.</summary>
    public static readonly JobOutcome Requeued = new(JobState.Queued, "Its node returned it to the queue.");

    public bool IsFailure => Failures > 0;

    /// <summary>
    /// Returns the outcome of an attempt that returned a result. A result that cannot be stored fails the job without a
    /// retry, which would only repeat the work and fail in the same way.
    /// </summary>
    public static JobOutcome Returned(string result) =>
        StoredText.Validate(result) is { } error
            ? new(JobState.Failed, $"Its result {error}", Failures: 1)
            : new(JobState.Done, result);

    /// <summary>Returns the outcome of a failed attempt: a retry after a pause, or without one a failed job.</summary>
    public static JobOutcome Failed(string reason, TimeSpan? pause) =>
        new(pause is null ? JobState.Failed : JobState.Queued, OneLine.Sanitize(reason), Failures: 1, pause ?? default);
}
