using System.Diagnostics;
using ActorCluster.Common;

namespace ActorCluster.Jobs;

/// <summary>A job that runs here. It has an end in time, whatever the program's code does.</summary>
internal sealed class JobAttempt
{
    /// <summary>Whoever is told to stop gets so long to do it.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _stop = new();

    public JobAttempt(
        TakenJob job,
        JobOptions options,
        TimeProvider clock,
        Func<JobRun, CancellationToken, Task<string>> run
    )
    {
        Job = job;
        Ended = RunAsync(options, clock, run);
    }

    public TakenJob Job { get; }

    public (Guid Id, int Attempt) Key => (Job.Run.Id, Job.Run.Attempt);

    /// <summary>What is to be recorded; never fails.</summary>
    public Task<JobEnd> Ended { get; }

    /// <summary>The program's code, which goes on after <see cref="Ended"/> where it hangs.</summary>
    public Task Work { get; private set; } = Task.CompletedTask;

    /// <summary>Once it has ended.</summary>
    public TimeSpan Took { get; private set; }

    public void Stop() => _ = _stop.CancelAsync(); // What it calls may take its time.

    private async Task<JobEnd> RunAsync(
        JobOptions options,
        TimeProvider clock,
        Func<JobRun, CancellationToken, Task<string>> run
    )
    {
        using var span = Spans.OfJob("process", Job.Kind, Job.Run.Id, ActivityKind.Consumer, Job.Trace);
        var began = clock.GetTimestamp();
        // A thread of its own up to its first await: jobs that block the pool would stop the node's heartbeats.
        var work = Task
            .Factory.StartNew(
                () => run(Job.Run, _stop.Token),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .Unwrap();
        Work = work;
        await Work.WaitAsync(options.Timeout, clock, _stop.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var (wasStopped, isLate) = (_stop.IsCancellationRequested, !work.IsCompleted);
        if (isLate)
        {
            Stop();
            await Work.WaitAsync(Grace, clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        Took = clock.GetElapsedTime(began);
        var cause = work.Exception?.InnerException;
        var end =
            work.IsCompletedSuccessfully ? JobEnd.Returned(work.Result ?? "")
            : wasStopped ? JobEnd.GivenBack
            : isLate
                ? JobEnd.Failed(
                    $"It did not end within {options.Timeout} (Cluster:Jobs:Timeout).",
                    Job.Failures,
                    options
                )
            : JobEnd.Failed(
                cause is null
                    ? "Something that it waited for was cancelled."
                    : $"{cause.GetType().Name}: {cause.Message}",
                Job.Failures,
                options
            );
        if (end.IsFailure)
            span?.Fail(cause?.GetType().FullName ?? "_OTHER");
        return end;
    }
}
