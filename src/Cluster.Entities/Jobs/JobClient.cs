using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Jobs;

/// <summary>Implements <see cref="IJobs"/> with this node's database connection.</summary>
internal sealed partial class JobClient(NodeState node, JobsFeature jobs, TimeSpan askTimeout, ILogger<JobClient> log)
    : IJobs,
        IDelayedJobs
{
    public static readonly TimeSpan DelayMax = TimeSpan.FromDays(366);

    private const int FirstPollMs = 10;
    private const int MaxPollMs = 1_000;

    public Task<Guid> SubmitAsync(
        string kind,
        string input = "",
        Guid? id = null,
        CancellationToken cancel = default
    ) => SubmitAfterAsync(TimeSpan.Zero, kind, input, id, cancel);

    public Task<Guid> SubmitAsync<TJob>(
        string input = "",
        Guid? id = null,
        TimeSpan delay = default,
        CancellationToken cancel = default
    )
        where TJob : IJob => SubmitAfterAsync(delay, jobs.KindOf(typeof(TJob)), input, id, cancel);

    public async Task<Guid> SubmitAfterAsync(
        TimeSpan delay,
        string kind,
        string input = "",
        Guid? id = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(input);
        if (StoredText.Validate(input) is { } error)
            throw new ArgumentException($"The input {error}");
        if (delay < TimeSpan.Zero || delay > DelayMax)
            throw new ArgumentException(
                $"The delay is {delay}; give 0 to start at once, or up to {DelayMax.Days} days."
            );
        var job = new NewJob(id ?? Guid.CreateVersion7(), kind.Trim().ToLowerInvariant(), input)
        {
            Delay = delay,
            HasChosenId = id is not null,
        };
        return await SubmitAsync(job, cancel).ConfigureAwait(false);
    }

    /// <summary>Queues a job that runs for a user. Returns false if too many of theirs are waiting.</summary>
    public async Task<bool> TrySubmitForAsync(
        string user,
        JobLane lane,
        string input,
        Guid id,
        CancellationToken cancel
    )
    {
        var admission = JobQueue.Admission(node.Store, id, lane.Part, user);
        await SubmitAsync(new NewJob(id, lane.Kind, input) { Condition = admission }, cancel).ConfigureAwait(false);
        return await FindAsync(id, cancel).ConfigureAwait(false) is not null;
    }

    private async Task<Guid> SubmitAsync(NewJob job, CancellationToken cancel)
    {
        using var span = Spans.StartJob("send", job.Kind, job.Id, ActivityKind.Producer);
        await (await WaitForIntakeAsync(cancel).ConfigureAwait(false))
            .AddAsync(job with { Trace = span?.Id ?? "" })
            .WaitAsync(cancel)
            .ConfigureAwait(false);
        return job.Id;
    }

    public Task<Job?> FindAsync(Guid id, CancellationToken cancel = default) =>
        CallAsync(writes: false, table => table.FindAsync(id), cancel);

    public async Task<Job?> WaitAsync(Guid id, CancellationToken cancel = default)
    {
        Job? job = null;
        try
        {
            for (var pause = FirstPollMs; ; pause = Math.Min(pause * 3 / 2, MaxPollMs))
            {
                try
                {
                    job = await FindAsync(id, cancel).ConfigureAwait(false);
                    if (job is null || job.HasEnded)
                        return job;
                }
                catch (JobException) when (!node.IsStopping)
                {
                    pause = MaxPollMs;
                }
                await Task.Delay(pause, cancel).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException cause) when (job is { Error.Length: > 0 })
        {
            throw new TaskCanceledException($"Job {id} is still retried. Its last error: {job.Error}", cause, cancel);
        }
    }

    public Task<bool> CancelAsync(Guid id, CancellationToken cancel = default) =>
        CallAsync(writes: true, table => table.CancelAsync(id), cancel);

    public async Task<bool> RetryAsync(Guid id, CancellationToken cancel = default)
    {
        var warning = await RetryWarningAsync(id, cancel).ConfigureAwait(false);
        var isQueued = await CallAsync(writes: true, table => table.RetryAsync(id), cancel).ConfigureAwait(false);
        if (isQueued && warning is not null)
            LogAnsweredJobRetried(log, id, warning);
        return isQueued;
    }

    /// <summary>Returns a warning if an entity has already got the job's outcome, and otherwise null.</summary>
    public async Task<string?> RetryWarningAsync(Guid id, CancellationToken cancel = default) =>
        (await CallAsync(writes: false, table => table.Failed.ReadAnswersAsync([id]), cancel).ConfigureAwait(false))
            .Values.Select(FailedJobs.WarningFor)
            .FirstOrDefault();

    [LoggerMessage(1703, LogLevel.Warning, "Job {Id} is queued again. {Warning}", EventName = "AnsweredJobRetried")]
    private static partial void LogAnsweredJobRetried(ILogger log, Guid id, string warning);

    /// <summary>
    /// Waits until this node has joined the cluster, for at most <c>askTimeout</c>, and returns its intake for jobs.
    /// </summary>
    private async Task<JobIntake> WaitForIntakeAsync(CancellationToken cancel)
    {
        if (node.Membership?.StoreError is { } error)
            throw new JobException($"The database is unavailable: {error}", mayHaveTakenEffect: false);
        try
        {
            return await jobs.Intake.WaitAsync(askTimeout, cancel).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw new JobException(node.NotStarted ?? "This node is not a member yet.", mayHaveTakenEffect: false);
        }
    }

    private async Task<T> CallAsync<T>(bool writes, Func<JobTable, Task<T>> call, CancellationToken cancel)
    {
        await WaitForIntakeAsync(cancel).ConfigureAwait(false);
        var connection = node.AdminConnection;
        try
        {
            var result = writes
                ? connection.WriteAsync(db => call(new(connection.Store, db)))
                : connection.ReadAsync(db => call(new(connection.Store, db)));
            return await result.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (StoreUnavailableException cause)
        {
            throw new JobException($"The database is unavailable: {cause.Message}", writes);
        }
    }
}
