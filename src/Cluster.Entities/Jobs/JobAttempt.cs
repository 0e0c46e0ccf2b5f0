using System.Diagnostics;
using ActorCluster.Common;

namespace ActorCluster.Jobs;

/// <summary>
/// One attempt of a job on this node. It ends within its timeout and a grace period, even if the application's code
/// hangs.
/// </summary>
internal sealed class JobAttempt
{
    /// <summary>How long a cancelled job gets to stop.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _stop = new();

    public JobAttempt(
        TakenJob job,
        RetryPolicy policy,
        TimeProvider clock,
        Func<JobRun, CancellationToken, Task<string>> run
    )
    {
        Job = job;
        Ended = RunAsync(policy, clock, run);
    }

    public TakenJob Job { get; }

    public (Guid Id, int Attempt) Key => (Job.Run.Id, Job.Run.Attempt);

    /// <summary>Completes with the outcome to record. It never throws.</summary>
    public Task<JobOutcome> Ended { get; }

    /// <summary>What the job had thrown when the attempt ended; null for nothing.</summary>
    public Exception? Cause { get; private set; }

    /// <summary>
    /// The task of the application's code. If that hangs, it keeps running after <see cref="Ended"/> has completed.
    /// </summary>
    public Task Work { get; private set; } = Task.CompletedTask;

    /// <summary>How long the attempt took. It is set when the attempt has ended.</summary>
    public TimeSpan Duration { get; private set; }

    /// <summary>
    /// Cancels the attempt without waiting, because the application's cancellation callbacks may be slow.
    /// </summary>
    public void Stop() => _ = _stop.CancelAsync();

    private async Task<JobOutcome> RunAsync(
        RetryPolicy policy,
        TimeProvider clock,
        Func<JobRun, CancellationToken, Task<string>> run
    )
    {
        using var span = Spans.StartJob("process", Job.Kind, Job.Run.Id, ActivityKind.Consumer, Job.Trace);
        var startedAt = clock.GetTimestamp();

        // The job gets its own thread up to its first await, because jobs that block the thread pool would stop the
        // node's heartbeats.
        var work = Task
            .Factory.StartNew(
                () => FinishAsync(run),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .Unwrap();
        Work = work;
        await Work.WaitAsync(policy.Timeout, clock, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var wasStopped = _stop.IsCancellationRequested;
        var isUnfinished = !work.IsCompleted;
        if (isUnfinished)
        {
            Stop();
            await Work.WaitAsync(GracePeriod, clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        Duration = clock.GetElapsedTime(startedAt);
        Cause = work.IsCompleted ? await FailureOfAsync(work).ConfigureAwait(false) : null;
        JobOutcome outcome;
        if (work is { IsCompletedSuccessfully: true, Result: { } result })
            outcome = JobOutcome.Returned(result);
        else if (wasStopped)
            outcome = JobOutcome.Requeued;
        else if (Cause is PermanentJobException || (Cause is not null && !isUnfinished))
            outcome = policy.AfterException(Cause, Job.Failures, clock.GetUtcNow());
        else
            outcome = policy.AfterTimeout(Job.Failures, clock.GetUtcNow());

        if (outcome.IsFailure)
            span?.Fail(Cause?.GetType().FullName ?? "_OTHER"); // OpenTelemetry's value for an unknown error type.
        return outcome;
    }

    /// <summary>
    /// Returns the job's result, or null if the job has returned after it was told to stop. A loop that checks its
    /// token returns in that way, with its work half done.
    /// </summary>
    private async Task<string?> FinishAsync(Func<JobRun, CancellationToken, Task<string>> run)
    {
        var result = await run(Job.Run, _stop.Token).ConfigureAwait(false);
        return _stop.IsCancellationRequested ? null : result ?? "";
    }

    /// <summary>A cancelled task, as after a timeout of HttpClient, gives its exception only to an awaiter.</summary>
    private static async Task<Exception?> FailureOfAsync(Task work)
    {
        try
        {
            await work.ConfigureAwait(false);
            return null;
        }
        catch (Exception cause)
        {
            return cause;
        }
    }
}
