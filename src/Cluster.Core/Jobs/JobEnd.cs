using ActorCluster.Common;

namespace ActorCluster.Jobs;

/// <summary>What becomes of a job after an attempt.</summary>
/// <param name="State">Its next one.</param>
/// <param name="Text">The result, or what ended the attempt.</param>
/// <param name="IsFailure">It counts against <see cref="JobOptions.Attempts"/>.</param>
/// <param name="Pause">Before the next attempt.</param>
internal sealed record JobEnd(JobState State, string Text, bool IsFailure = false, TimeSpan Pause = default)
{
    public static readonly JobEnd GivenBack = new(JobState.Queued, "Its node gave it back.");

    private const int PauseSecondsMax = 600;

    /// <summary>Another attempt would do the work again, and fare no better with its result.</summary>
    public static JobEnd Returned(string result) =>
        JobText.Fault(result) is { } fault
            ? new(JobState.Failed, $"Its result {fault}", IsFailure: true)
            : new(JobState.Done, result);

    public static JobEnd Failed(string why, int failuresBefore, JobOptions options) =>
        failuresBefore + 1 >= options.Attempts
            ? new(JobState.Failed, OneLine.Of(why), IsFailure: true)
            : new(
                JobState.Queued,
                OneLine.Of(why),
                IsFailure: true,
                TimeSpan.FromSeconds(Math.Min(Math.Pow(4, failuresBefore), PauseSecondsMax))
            );
}
