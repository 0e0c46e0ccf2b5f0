using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Jobs;

/// <summary>
/// Runs jobs on this node. In each round of its loop, one transaction records the attempts that have ended and takes as
/// many new jobs as <see cref="JobShare"/> and <see cref="JobTurns"/> allow.
/// </summary>
/// <param name="membership">This node's membership.</param>
/// <param name="connection">The connection to the database.</param>
/// <param name="kinds">The application's job classes, by the name of their kind.</param>
/// <param name="controller">Returns the incarnation that runs the controller, or 0 for none.</param>
/// <param name="services">The application's services, from which each attempt gets a scope.</param>
/// <param name="meters">Records each attempt.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="log">The logger for failed jobs.</param>
internal sealed partial class JobWorker(
    MembershipAgent membership,
    StoreConnection connection,
    IReadOnlyDictionary<string, Type> kinds,
    Func<long> controller,
    IServiceProvider services,
    Meters meters,
    TimeProvider clock,
    ILogger<JobWorker> log
)
{
    /// <summary>While this many attempts hang, the node takes no more jobs.</summary>
    private const int MaxHungAttempts = 64;
    private const int MaxJobsPerRound = 128;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PauseAfterWork = TimeSpan.FromMilliseconds(15);

    private readonly List<JobAttempt> _attempts = [];
    private readonly List<Task> _hung = [];

    /// <summary>
    /// The total duration and the number of the attempts that have ended since the last reconciliation, by kind.
    /// </summary>
    private readonly Dictionary<string, (double Ms, int Count)> _durations = [];
    private readonly JobTurns _turns = new();
    private readonly SemaphoreSlim _wake = new(0);
    private readonly OfferedParts _offered = new(connection, clock);
    private List<JobKind> _kinds = [];
    private int _jobsOnController;
    private long _reconciledAt;
    private bool _areKindsPublished;

    /// <summary>
    /// The last seen <see cref="Incarnation.Ordinal"/> of this node. A change shows that the node has joined or
    /// rejoined.
    /// </summary>
    private long _membershipOrdinal;

    /// <summary>The warning about hanging jobs for the diagnostics, or null if there are none.</summary>
    public string? Warning =>
        _hung.Count == 0
            ? null
            : $"Jobs on {membership.Self.Name} keep running although they were cancelled. "
                + "Make RunAsync observe its CancellationToken, and restart the node.";

    /// <summary>Called with the id of a job, after the end of an attempt is committed.</summary>
    public Action<Guid>? OnRecorded { get; init; }

    /// <inheritdoc cref="JobsFeature.Parts" />
    public IReadOnlyList<JobLane> Parts { get; init; } = [];

    /// <summary>The options of the kinds that have their own.</summary>
    public required IReadOnlyDictionary<string, JobKindOptions> KindOptions { get; init; }

    public required IReadOnlyList<Schedule> Schedules { get; init; }

    public void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }

    /// <summary>
    /// Runs the loop. When it is stopped, it cancels the running attempts and returns their jobs to the queue.
    /// </summary>
    public async Task RunAsync(TaskHealth health, CancellationToken stop)
    {
        for (var pause = PollInterval; !stop.IsCancellationRequested; )
        {
            // Go to the end of the thread pool's queue. A loop that always has work would otherwise hold its thread,
            // and could delay the node's heartbeats.
            await Task.Yield();
            if (
                membership.Snapshot.Find(membership.Self.Id) is { State: IncarnationState.Up } self
                && self.Ordinal != _membershipOrdinal
            )
            {
                _membershipOrdinal = self.Ordinal;
                // The node has joined or rejoined. While it was not a member, other nodes may have deleted the rows
                // that list its kinds, so publish them again.
                _areKindsPublished = false;
            }

            // This node has lost the database and cannot reach all members. The others may down it and run its jobs
            // again, so stop them here.
            if (membership.IsStranded)
                _attempts.ForEach(attempt => attempt.Stop());
            try
            {
                // While there are no jobs, this is the only query that a node makes.
                var isIdle =
                    _areKindsPublished
                    && _attempts.Count + _durations.Count + _hung.Count == 0
                    && !await connection.ReadAsync(db => Table(db).IsAnyOpenAsync()).ConfigureAwait(false);
                if (!isIdle && clock.GetElapsedTime(_reconciledAt) >= PollInterval)
                    await ReconcileAsync().ConfigureAwait(false);
                if (!isIdle && await RunRoundAsync(Limits()).ConfigureAwait(false))
                    pause = PauseAfterWork;
                else
                    pause = pause * 2 < PollInterval ? pause * 2 : PollInterval;
                health.Succeeded();
            }
            catch (StoreUnavailableException cause)
            {
                health.Failed(cause);

                // The next round records the ended attempts. If jobs were taken by a commit whose reply was lost, the
                // next reconciliation returns them to the queue.
                pause = PollInterval;
            }
            await (
                (Task)_wake.WaitAsync(pause == PollInterval ? TimerAlignment.UntilNextTick(pause) : pause, stop)
            ).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        _attempts.ForEach(attempt => attempt.Stop());
        await Task.WhenAll(_attempts.Select(attempt => attempt.Ended)).ConfigureAwait(false);
        while (membership.StoreError is null && _attempts.Count > 0)
            await RunRoundAsync([]).ConfigureAwait(false);
    }

    /// <summary>Returns the lanes that this node may run.</summary>
    private Dictionary<JobLane, JobLimit> Limits()
    {
        var self = membership.Self.Id;
        var share = new JobShare(membership.Snapshot.Live.Options.Jobs, controller(), _jobsOnController);
        var limits =
            from kind in _kinds
            let limit = new JobLimit(share.LimitFor(self, kind), share.KeepsReserve(self, kind))
            where limit.Slots > 0
            from lane in Parts.Where(part => part.Kind == kind.Name).DefaultIfEmpty(new(kind.Name))
            select (lane, limit);
        return limits.ToDictionary();
    }

    private async Task<List<JobClaim>> ChooseAsync(
        Dictionary<JobLane, JobLimit> limits,
        List<JobClaim> running,
        bool writesAnyway
    )
    {
        var open = limits.Keys.Where(lane => limits[lane].Slots > running.Count).ToList();
        if (open.Count == 0)
            return [];
        var slots = open.Max(lane => limits[lane].Slots);

        // With a single kind, the statement that takes jobs finds out how many there are.
        var waiting =
            writesAnyway && open is [{ Part: "" } only]
                ? Enumerable.Repeat(new JobClaim(only), Math.Min(slots, MaxJobsPerRound))
                : await connection
                    .ReadAsync(db => new JobQueue(connection.Store, db).ReadAsync(open, slots))
                    .ConfigureAwait(false);
        return _turns.Choose(limits, running, waiting);
    }

    /// <summary>Records the ended attempts and takes new jobs, in one transaction.</summary>
    /// <returns>Whether there was work.</returns>
    private async Task<bool> RunRoundAsync(Dictionary<JobLane, JobLimit> limits)
    {
        var ended = _attempts.Where(attempt => attempt.Ended.IsCompleted).Take(MaxJobsPerRound).ToList();
        var running = _attempts.Except(ended).Select(attempt => attempt.Job.Claim).ToList();
        var chosen = await ChooseAsync(limits, running, writesAnyway: ended.Count > 0).ConfigureAwait(false);
        if (ended.Count + chosen.Count == 0)
            return false;

        var taken = new List<TakenJob>();
        await connection
            .TransactAsync(async db =>
            {
                await Table(db)
                    .EndAsync(membership.Self.Id, ended.Select(a => (a.Key.Id, a.Key.Attempt, a.Ended.Result)))
                    .ConfigureAwait(false);
                foreach (var (claim, count) in chosen.CountBy(claim => claim))
                    taken.AddRange(await Table(db).TakeAsync(membership.Self, claim, count).ConfigureAwait(false));
            })
            .ConfigureAwait(false);
        ended.ForEach(RetireAttempt);
        taken.ForEach(StartAttempt);
        return true;
    }

    /// <summary>
    /// Reconciles this node's attempts with the job table. It also publishes the node's kinds, durations and progress,
    /// and queues the jobs of lost nodes again.
    /// </summary>
    private async Task ReconcileAsync()
    {
        var self = membership.Self.Id;
        var controllerId = controller();
        var acceptsJobs = _hung.Count < MaxHungAttempts;
        if (acceptsJobs != _areKindsPublished)
            await connection
                .TransactAsync(db =>
                    new JobKindTable(connection.Store, db).OfferAsync(self, acceptsJobs ? kinds.Keys : [])
                )
                .ConfigureAwait(false);
        _areKindsPublished = acceptsJobs;
        await _offered.OfferAsync(Parts).ConfigureAwait(false);
        foreach (var (kind, (ms, count)) in _durations)
            await connection
                .WriteAsync(db => new JobKindTable(connection.Store, db).RecordDurationAsync(kind, ms / count))
                .ConfigureAwait(false);
        _durations.Clear();
        _kinds = await connection
            .ReadAsync(db => new JobKindTable(connection.Store, db).ReadAsync(membership.Snapshot))
            .ConfigureAwait(false);
        var allRunning = await connection.ReadAsync(db => Table(db).ReadRunningAsync()).ConfigureAwait(false);
        _jobsOnController = allRunning.Count(job => job.IncarnationId == controllerId);
        _reconciledAt = clock.GetTimestamp();
        _hung.RemoveAll(work => work.IsCompleted);

        // After the loop, this holds the jobs that the table assigns to this node but that are not running here.
        var unknown = allRunning.Where(job => job.IncarnationId == self).ToDictionary(job => (job.Id, job.Attempt));
        var progressed = new List<JobRun>();
        foreach (var attempt in _attempts)
        {
            if (!unknown.Remove(attempt.Key, out var row))
                attempt.Stop(); // The job was cancelled, or another node has taken it.
            else if (row.Progress != attempt.Job.Run.Progress)
                progressed.Add(attempt.Job.Run);
        }
        if (unknown.Count + progressed.Count == 0 && allRunning.TrueForAll(job => job.IsMember))
            return;
        await connection
            .TransactAsync(async db =>
            {
                await Table(db)
                    .EndAsync(self, unknown.Keys.Select(job => (job.Id, job.Attempt, JobOutcome.Requeued)))
                    .ConfigureAwait(false);
                await Table(db).SaveProgressAsync(self, progressed).ConfigureAwait(false);
                await Table(db).RequeueLostAsync().ConfigureAwait(false);
            })
            .ConfigureAwait(false);
    }

    private void StartAttempt(TakenJob job)
    {
        var shared = membership.Snapshot.Live.Options.Jobs;
        var policy = new RetryPolicy(job.Kind, KindOptions.GetValueOrDefault(job.Kind), shared)
        {
            NextRun = Schedule.NextRunAfter(Schedules, job.Run),
        };
        var attempt = new JobAttempt(job, policy, clock, async (run, stop) =>
        {
            await using var scope = services.CreateAsyncScope();
            await using var instance = new ScopedInstance(scope.ServiceProvider, kinds[job.Kind]);
            return await ((IJob)instance.Value).RunAsync(run, stop).ConfigureAwait(false);
        });
        _attempts.Add(attempt);
        _ = attempt.Ended.ContinueWith(
            _ => Wake(),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
    }

    private void RetireAttempt(JobAttempt attempt)
    {
        var kind = attempt.Job.Kind;
        var outcome = attempt.Ended.Result;
        _attempts.Remove(attempt);
        OnRecorded?.Invoke(attempt.Key.Id);
        if (!attempt.Work.IsCompleted)
            _hung.Add(attempt.Work);
        var (ms, count) = _durations.GetValueOrDefault(kind);
        _durations[kind] = (ms + attempt.Duration.TotalMilliseconds, count + 1);
        meters.JobEnded(kind, $"{outcome.State}".ToLowerInvariant(), attempt.Duration);
        if (outcome.State == JobState.Failed)
            LogJobFailed(log, attempt.Cause, kind, attempt.Key.Id, outcome.Text);
        else if (outcome.IsFailure)
            LogAttemptFailed(log, attempt.Key.Attempt, kind, attempt.Key.Id, outcome.Pause, outcome.Text);
    }

    private JobTable Table(StoreSession db) => new(connection.Store, db);

    [LoggerMessage(1701, LogLevel.Warning, "Job {Kind} {Id} has failed: {Why}", EventName = "Failed")]
    private static partial void LogJobFailed(ILogger log, Exception? cause, string kind, Guid id, string why);

    [LoggerMessage(
        1702,
        LogLevel.Warning,
        "Attempt {Attempt} of job {Kind} {Id} has failed, and is repeated in {Pause}: {Why}",
        EventName = "AttemptFailed"
    )]
    private static partial void LogAttemptFailed(
        ILogger log,
        int attempt,
        string kind,
        Guid id,
        TimeSpan pause,
        string why
    );
}
