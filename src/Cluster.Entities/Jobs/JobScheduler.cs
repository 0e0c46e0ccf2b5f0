using ActorCluster.Background;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// Runs on the controller's node. It queues the scheduled jobs that are due by the database's clock, and deletes old
/// jobs that have ended.
/// </summary>
/// <remarks>
/// A schedule's row is advanced by compare-and-set in the transaction that queues its jobs, so two controllers at the
/// same time would do no harm.
/// </remarks>
internal sealed class JobScheduler(
    StoreConnection connection,
    IReadOnlyDictionary<string, ScheduleOptions> schedules,
    Func<JobOptions> options,
    TimeProvider clock
)
{
    private const int MaxJobsPerStep = 2_000;
    private const int MaxDeletionsPerStep = 5_000;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan TrimInterval = TimeSpan.FromSeconds(10);

    private readonly string _table = connection.Store.Table(JobSchema.Schedules);
    private readonly List<Schedule> _schedules = Schedule.AllOf(schedules);

    private long _trimmedAt = clock.GetTimestamp();

    /// <summary>The number of queued jobs at the last count.</summary>
    public long Queued { get; private set; }

    /// <summary>How many of the <see cref="Queued"/> jobs are not waiting for their delay.</summary>
    public long Backlog { get; private set; }

    /// <summary>The warnings for the diagnostics.</summary>
    public IEnumerable<Finding?> Warnings =>
        [
            Queued < options().QueueMax
                ? null
                : Finding.Warning(
                    Codes.JobQueueFull,
                    "The job queue is full, so scheduled jobs are not queued. "
                        + "Start a node that runs the queued kinds, raise Cluster:Jobs:QueueMax if they are delayed, "
                        + "or run: actorcluster jobs cancel --kind KIND"
                ),
            .. _schedules
                .Where(s => s.Calendar.After(clock.GetUtcNow()) is null)
                .Select(s =>
                    Finding.Warning(
                        Codes.ScheduleEnded,
                        $"Cluster:Schedules:{s.Name}:Cron matches no future time. Correct it, or remove it.",
                        s.Name
                    )
                ),
        ];

    public BackgroundTask AsTask() =>
        new(TaskNames.Schedules, "Scheduled jobs are not queued", PollInterval, _ => StepAsync())
        {
            FirstAfter = TimeSpan.Zero,
            Clock = clock,
        };

    /// <summary>Queues the jobs of all schedules that are due, as far as the queue has room.</summary>
    public async Task QueueAsync()
    {
        var now = DateTimeOffset.FromUnixTimeMilliseconds(
            await connection
                .ReadAsync(db => db.CountAsync($"SELECT {connection.Store.Sql.NowMs}"))
                .ConfigureAwait(false)
        );
        var rows = (
            await connection
                .ReadAsync(db =>
                    db.ReadAsync(
                        row =>
                            (
                                (row.GetString(0), row.GetString(1)),
                                DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2))
                            ),
                        $"SELECT name, calendar, up_to FROM {_table}"
                    )
                )
                .ConfigureAwait(false)
        ).ToDictionary();
        var pending = _schedules
            .Where(s => !rows.TryGetValue(s.Key, out var upTo) || (s.Settings.Enabled && s.Calendar.After(upTo) <= now))
            .OrderBy(s => rows.GetValueOrDefault(s.Key))
            .ToList();
        if (pending.Count == 0)
            return;
        await connection
            .TransactAsync(async db =>
            {
                var queueMax = options().QueueMax;
                var queueLength = await new JobTable(connection.Store, db)
                    .CountAsync(JobState.Queued)
                    .ConfigureAwait(false);
                var capacity = (int)Math.Min(MaxJobsPerStep, queueMax - queueLength);
                foreach (var schedule in pending)
                {
                    if (!rows.TryGetValue(schedule.Key, out var upTo))
                        await StartScheduleAsync(db, schedule, now).ConfigureAwait(false);
                    else if (capacity > 0)
                        capacity -= await QueueDueJobsAsync(db, schedule, upTo, now, capacity).ConfigureAwait(false);
                }
            })
            .ConfigureAwait(false);
    }

    /// <summary>Counts the queued jobs, and deletes a batch of the ended jobs that exceed the number to keep.</summary>
    /// <returns>False if there may be more to delete.</returns>
    public async Task<bool> TrimAsync()
    {
        var keep = options().Keep;
        var ended = await connection
            .ReadAsync(db => new JobQueue(connection.Store, db).EndedAsync(MaxDeletionsPerStep))
            .ConfigureAwait(false);
        if (ended.Count > 0)
            await connection
                .WriteAsync(db => new JobQueue(connection.Store, db).ForgetOwnersAsync(ended))
                .ConfigureAwait(false);
        var isDone = ended.Count < MaxDeletionsPerStep;
        Queued = await connection
            .ReadAsync(db => new JobTable(connection.Store, db).CountAsync(JobState.Queued))
            .ConfigureAwait(false);
        var delayed =
            Queued == 0
                ? 0
                : await connection
                    .ReadAsync(db => new JobTable(connection.Store, db).CountDelayedAsync())
                    .ConfigureAwait(false);
        Backlog = Math.Max(0, Queued - delayed);
        foreach (var state in (JobState[])[JobState.Done, JobState.Failed, JobState.Cancelled])
        {
            if (
                await connection
                    .ReadAsync(db => new JobTable(connection.Store, db).CountAsync(state))
                    .ConfigureAwait(false) <= keep
            )
                continue;
            var deleted = await connection
                .WriteAsync(db => new JobTable(connection.Store, db).TrimAsync(state, keep, MaxDeletionsPerStep))
                .ConfigureAwait(false);
            isDone &= deleted < MaxDeletionsPerStep;
            if (state != JobState.Done)
                await connection
                    .WriteAsync(db => new FailedJobs(connection.Store, db).TrimAsync())
                    .ConfigureAwait(false);
        }
        return isDone;
    }

    private async Task<NextStep> StepAsync()
    {
        if (_schedules.Count > 0)
            await QueueAsync().ConfigureAwait(false);
        if (clock.GetElapsedTime(_trimmedAt) >= TrimInterval && await TrimAsync().ConfigureAwait(false))
            _trimmedAt = clock.GetTimestamp();
        return NextStep.AfterPeriod;
    }

    /// <summary>Starts a new or changed schedule at the current time, so that no past times are caught up.</summary>
    private Task<int> StartScheduleAsync(StoreSession db, Schedule schedule, DateTimeOffset now) =>
        db.RunAsync(
            $"""
            INSERT INTO {_table} AS known(name, calendar, up_to) VALUES(@name, @calendar, @now)
            ON CONFLICT (name) DO UPDATE SET calendar = excluded.calendar, up_to = excluded.up_to
            WHERE known.calendar <> excluded.calendar
            """,
            ("name", schedule.Name),
            ("calendar", schedule.Key.Calendar),
            ("now", now.ToUnixTimeMilliseconds())
        );

    /// <summary>Queues a schedule's due jobs, and advances its row. Returns the number of jobs.</summary>
    private async Task<int> QueueDueJobsAsync(
        StoreSession db,
        Schedule schedule,
        DateTimeOffset upTo,
        DateTimeOffset now,
        int limit
    )
    {
        var (name, settings, calendar) = schedule;
        var from = upTo > now - settings.CatchUp ? upTo : now - settings.CatchUp;
        var due = calendar.Between(from, now).Take(limit).ToList();
        if (
            await db.RunAsync(
                    $"UPDATE {_table} SET up_to = @to WHERE name = @name AND up_to = @before",
                    ("to", due.LastOrDefault(from).ToUnixTimeMilliseconds()),
                    ("name", name),
                    ("before", upTo.ToUnixTimeMilliseconds())
                )
                .ConfigureAwait(false) == 0
        )
            return 0;
        await new JobTable(connection.Store, db)
            .AddAsync(
                due.Select(at => new NewJob(
                    schedule.IdAt(at),
                    settings.Job.ToLowerInvariant(),
                    settings.Input,
                    DueAt: at
                ))
            )
            .ConfigureAwait(false);
        if (calendar.After(upTo) is { } missed && missed <= from)
        {
            var text =
                $"The runs of the schedule {name} from {missed:u} to {from:u} were skipped: "
                + "they are older than its CatchUp.";
            await new EventTable(connection.Store, db)
                .AddAsync(new ClusterEvent($"missed-{name}-{now:yyyyMMdd}", ClusterEvent.Schedule, "", text))
                .ConfigureAwait(false);
        }
        return due.Count;
    }
}
