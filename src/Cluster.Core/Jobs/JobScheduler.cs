using System.Security.Cryptography;
using System.Text;
using ActorCluster.Background;
using ActorCluster.Events;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>The controller's part of jobs: it queues what is due by the store's clock, and lets go of old ones.</summary>
/// <remarks>A schedule's row moves on in the transaction that queues its jobs, and only from where it was read: two controllers would do no harm.</remarks>
internal sealed class JobScheduler(
    StoreLine line,
    IReadOnlyDictionary<string, ScheduleOptions> schedules,
    Func<JobOptions> options,
    TimeProvider clock
)
{
    private const int TurnMax = 2_000,
        TrimMax = 5_000;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan TrimEvery = TimeSpan.FromSeconds(10);

    private readonly string _table = line.Store.Table(JobSchema.Schedules);
    private readonly List<Schedule> _schedules =
    [
        .. schedules.Select(s => new Schedule(
            s.Key.ToLowerInvariant(),
            s.Value,
            new(s.Value.Cron, ZoneNames.Find(s.Value.Zone)!)
        )),
    ];

    private long _trimmedAt = clock.GetTimestamp();

    /// <summary>Jobs that waited when they were counted last.</summary>
    public long Queued { get; private set; }

    /// <summary>For the doctor.</summary>
    public IEnumerable<string?> Warnings =>
        [
            Queued < options().QueueMax
                ? null
                : "The queue of jobs is full, and schedules wait. Start a node for its kinds, or: actorcluster jobs cancel --kind KIND",
            .. _schedules
                .Where(s => s.Calendar.After(clock.GetUtcNow()) is null)
                .Select(s => $"Cluster:Schedules:{s.Name}:Cron never comes again. Correct it, or remove it."),
        ];

    public BackgroundTask AsTask() =>
        new("schedules", "Scheduled jobs are not queued", LookEvery, _ => StepAsync())
        {
            FirstAfter = TimeSpan.Zero,
            Clock = clock,
        };

    public async Task QueueAsync()
    {
        var now = DateTimeOffset.FromUnixTimeMilliseconds(
            await line.ReadAsync(db => db.CountAsync($"SELECT {line.Store.Sql.NowMs}")).ConfigureAwait(false)
        );
        var rows = (
            await line.ReadAsync(db =>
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
        var open = _schedules
            .Where(s => !rows.TryGetValue(s.Key, out var upTo) || (s.Given.Enabled && s.Calendar.After(upTo) <= now))
            .OrderBy(s => rows.GetValueOrDefault(s.Key))
            .ToList();
        if (open.Count == 0)
            return;
        await line.TransactAsync(async db =>
            {
                var room = (int)
                    Math.Min(
                        TurnMax,
                        options().QueueMax
                            - await new JobTable(line.Store, db).CountAsync(JobState.Queued).ConfigureAwait(false)
                    );
                foreach (var schedule in open)
                {
                    if (!rows.TryGetValue(schedule.Key, out var upTo))
                        await BeginAsync(db, schedule, now).ConfigureAwait(false);
                    else if (room > 0)
                        room -= await MoveOnAsync(db, schedule, upTo, now, room).ConfigureAwait(false);
                }
            })
            .ConfigureAwait(false);
    }

    /// <returns>False: there is more to let go of.</returns>
    public async Task<bool> TrimAsync()
    {
        var (keep, isDone) = (options().Keep, true);
        Queued = await line.ReadAsync(db => new JobTable(line.Store, db).CountAsync(JobState.Queued))
            .ConfigureAwait(false);
        foreach (var state in (JobState[])[JobState.Done, JobState.Failed, JobState.Cancelled])
        {
            if (await line.ReadAsync(db => new JobTable(line.Store, db).CountAsync(state)).ConfigureAwait(false) > keep)
                isDone &=
                    await line.WriteAsync(db => new JobTable(line.Store, db).TrimAsync(state, keep, TrimMax))
                        .ConfigureAwait(false) < TrimMax;
        }
        return isDone;
    }

    private async Task<NextStep> StepAsync()
    {
        if (_schedules.Count > 0)
            await QueueAsync().ConfigureAwait(false);
        if (clock.GetElapsedTime(_trimmedAt) >= TrimEvery && await TrimAsync().ConfigureAwait(false))
            _trimmedAt = clock.GetTimestamp();
        return NextStep.AfterPeriod;
    }

    /// <summary>One that is new, or has other times than before, owes nothing for the past.</summary>
    private Task<int> BeginAsync(StoreSession db, Schedule schedule, DateTimeOffset now) =>
        db.RunAsync(
            $"""
            INSERT INTO {_table} AS known VALUES(@name, @calendar, @now)
            ON CONFLICT (name) DO UPDATE SET calendar = excluded.calendar, up_to = excluded.up_to WHERE known.calendar <> excluded.calendar
            """,
            ("name", schedule.Name),
            ("calendar", schedule.Key.Calendar),
            ("now", now.ToUnixTimeMilliseconds())
        );

    private async Task<int> MoveOnAsync(
        StoreSession db,
        Schedule schedule,
        DateTimeOffset upTo,
        DateTimeOffset now,
        int most
    )
    {
        var (name, (_, given, calendar)) = (schedule.Name, schedule);
        var from = upTo > now - given.CatchUp ? upTo : now - given.CatchUp;
        var due = calendar.Between(from, now).Take(most).ToList();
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
        await new JobTable(line.Store, db)
            .AddAsync(
                due.Select(at => new NewJob(IdOf(name, at), given.Job.ToLowerInvariant(), given.Input, DueAt: at))
            )
            .ConfigureAwait(false);
        if (calendar.After(upTo) is { } missed && missed <= from)
        {
            var text = $"Times of {name} from {missed:u} to {from:u} are passed over: they are older than its CatchUp.";
            await new EventTable(line.Store, db)
                .AddAsync(new ClusterEvent($"missed-{name}-{now:yyyyMMdd}", ClusterEvent.Schedule, "", text))
                .ConfigureAwait(false);
        }
        return due.Count;
    }

    /// <summary>The same after a restore, which queues again what the backup lacks.</summary>
    private static Guid IdOf(string name, DateTimeOffset due) =>
        new(SHA256.HashData(Encoding.UTF8.GetBytes($"{name}\n{due.ToUnixTimeSeconds()}")).AsSpan(0, 16));

    private sealed record Schedule(string Name, ScheduleOptions Given, Calendar Calendar)
    {
        public (string Name, string Calendar) Key => (Name, Given.Enabled ? $"{Given.Cron} {Given.Zone}" : "");
    }
}
