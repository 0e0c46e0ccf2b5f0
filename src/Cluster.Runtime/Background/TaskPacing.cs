using ActorCluster.Common;

namespace ActorCluster.Background;

/// <summary>Computes the pauses between the steps of a background task.</summary>
internal static class TaskPacing
{
    /// <summary>
    /// A task that does not run on this node, or waits for the database, is checked again within this time.
    /// </summary>
    public static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan s_firstRetry = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_busyPauseMax = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the pause after a successful step. A task with more work pauses for as long as the step took, up to a
    /// limit. It thus runs only about half of the time, and leaves CPU time for the users' messages.
    /// </summary>
    public static TimeSpan AfterSuccess(BackgroundTask task, NextStep next, TimeSpan duration) =>
        next.Pause ?? (next.HasMore ? Min(duration, s_busyPauseMax) : Aligned(task, task.Period));

    /// <summary>
    /// Returns the pause after a failed step. It doubles with each failure, and is at least as long as the failed step
    /// took, but never exceeds <see cref="BackgroundTask.RetryMax"/>.
    /// </summary>
    /// <param name="task">The task that has failed.</param>
    /// <param name="failures">The number of failures in a row, at least 1.</param>
    /// <param name="duration">The duration of the last step.</param>
    public static TimeSpan AfterFailure(BackgroundTask task, int failures, TimeSpan duration)
    {
        var doubled = new Backoff(Min(task.Period, s_firstRetry), task.RetryMax).After(failures - 1);
        return Min(task.RetryMax, doubled > duration ? doubled : duration);
    }

    public static TimeSpan AfterSkip(BackgroundTask task) => Aligned(task, Min(task.Period, RecheckInterval));

    /// <summary>
    /// Aligns a short period with <see cref="TimerAlignment"/>, so that an idle node wakes once for all its tasks.
    /// </summary>
    private static TimeSpan Aligned(BackgroundTask task, TimeSpan period) =>
        task.Clock == TimeProvider.System && period <= RecheckInterval ? TimerAlignment.UntilNextTick(period) : period;

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
