using System.Data.Common;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// A job that is to be queued. <c>Trace</c> is the id of the span that submitted it, or empty. <c>DueAt</c> is the
/// schedule's occurrence for which the job is queued, or null for the current time. It does not delay the job.
/// </summary>
internal sealed record NewJob(Guid Id, string Kind, string Input, string Trace = "", DateTimeOffset? DueAt = null)
{
    /// <summary>A statement for the same transaction. The job is queued only if that changes a row.</summary>
    public StoreStatement? Condition { get; init; }

    /// <summary>Whether the application has chosen the id, and may have used it for another job.</summary>
    public bool HasChosenId { get; init; }

    /// <summary>How long the job must wait before it may start.</summary>
    public TimeSpan Delay { get; init; }
}

/// <summary>
/// A job that a node has taken from the queue in order to run it. <c>Failures</c> counts its earlier failed attempts,
/// and <c>Trace</c> is the id of the span that submitted it, or empty.
/// </summary>
internal sealed record TakenJob(string Kind, JobRun Run, int Failures, string Trace)
{
    public JobClaim Claim { get; init; } = new(new(Kind));
}

/// <summary>
/// An attempt that is running according to the job table. <c>IsMember</c> is false if the incarnation that runs it is
/// no longer a cluster member.
/// </summary>
internal sealed record RunningJob(Guid Id, int Attempt, long IncarnationId, bool IsMember, double Progress);

/// <summary>
/// Reads and writes the job table. Only the incarnation and attempt that a row names can end the job, so a job is
/// recorded as done only once.
/// </summary>
internal sealed class JobTable(StoreAddress store, StoreSession db)
{
    /// <summary>
    /// A job fails once its node has been downed this many times while running it, because the job is then assumed to
    /// crash its nodes.
    /// </summary>
    public const int LossesMax = 10;

    private const int MaxRandomDelayMs = 60_000;
    private const string Columns = "id, kind, state, node, attempt, progress, due, since";

    /// <summary>
    /// The SQL condition for one running attempt. The <c>|| ''</c> keeps the database from choosing the index on
    /// <c>state</c> instead of the primary key.
    /// </summary>
    private const string IsAttempt = "id = @id AND attempt = @attempt AND life = @life AND state || '' = 'Running'";

    private readonly string _jobs = store.Table(JobSchema.Jobs);

    /// <summary>
    /// The SQL subquery for the ids of the incarnations that are cluster members. A job's column <c>life</c> is the id
    /// of the incarnation that runs it.
    /// </summary>
    private readonly string _members = $"(SELECT id FROM {store.Table("ac_life")} WHERE state = 'In')";

    public FailedJobs Failed => new(store, db);

    /// <summary>
    /// Returns the SQL condition that a job of a kind may start. For a queued job, <c>since</c> is the earliest time at
    /// which it may start; <c>due</c> is only its original time.
    /// </summary>
    public static string IsDue(StoreAddress store, string kind) =>
        $"state = 'Queued' AND kind = {kind} AND since <= {store.Sql.NowMs}";

    /// <summary>Returns the SQL assignments that give an ended job a fresh start.</summary>
    public static string Requeue(StoreAddress store) =>
        $"state = 'Queued', since = {store.Sql.NowMs}, failures = 0, losses = 0";

    public Task AddAsync(IEnumerable<NewJob> jobs) =>
        db.RunAllAsync(
            jobs.Select(job => new StoreStatement(
                $"""
                INSERT INTO {_jobs}(id, kind, state, since, due, trace, input)
                VALUES(
                    @id, @kind, 'Queued', {store.Sql.NowMs} + @delay,
                    coalesce(nullif(@due, 0), {store.Sql.NowMs} + @delay), @trace, @input)
                ON CONFLICT DO NOTHING
                """,
                ("id", $"{job.Id}"),
                ("kind", job.Kind),
                ("due", job.DueAt?.ToUnixTimeMilliseconds() ?? 0),
                ("delay", (long)job.Delay.TotalMilliseconds),
                ("trace", job.Trace),
                ("input", job.Input)
            ))
        );

    /// <summary>Reads the kinds and inputs that are stored under some ids.</summary>
    public async Task<Dictionary<Guid, (string Kind, string Input)>> ReadRequestsAsync(IEnumerable<Guid> ids) =>
        (
            await db.ReadAsync(
                    row => (Guid.Parse(row.GetString(0)), (row.GetString(1), row.GetString(2))),
                    $"SELECT id, kind, input FROM {_jobs} WHERE {store.Sql.Among("id", "ids")}",
                    ("ids", store.Sql.List(ids.Select(id => $"{id}")))
                )
                .ConfigureAwait(false)
        ).ToDictionary();

    /// <summary>Returns whether any job is running, or may start.</summary>
    public async Task<bool> IsAnyOpenAsync() =>
        await db.CountAsync(
                $"""
                SELECT count(*)
                WHERE (SELECT min(since) FROM {_jobs} WHERE state = 'Running') IS NOT NULL
                    OR (SELECT min(since) FROM {_jobs} WHERE state = 'Queued') <= {store.Sql.NowMs}
                """
            )
            .ConfigureAwait(false) > 0;

    /// <summary>
    /// Takes the oldest due jobs of a claim. An incarnation that is no longer a member gets none.
    /// </summary>
    public Task<List<TakenJob>> TakeAsync(Incarnation incarnation, JobClaim claim, int limit) =>
        db.ReadAsync(
            row => new TakenJob(
                row.GetString(1),
                new JobRun(Guid.Parse(row.GetString(0)), row.GetString(2))
                {
                    Attempt = row.GetInt32(3),
                    DueAt = ReadTime(row, 4),
                },
                row.GetInt32(5),
                row.GetString(6)
            )
            {
                Claim = claim,
            },
            $"""
            UPDATE {_jobs}
            SET state = 'Running', since = {store.Sql.NowMs}, life = @life, node = @node,
                attempt = attempt + 1, progress = 0
            WHERE {Unlocked(DueIds(claim, limit))} AND @life IN {_members}
            RETURNING id, kind, input, attempt, due, failures, trace
            """,
            ("life", incarnation.Id),
            ("node", incarnation.Name),
            ("kind", claim.Lane.Kind),
            ("id", claim.Id)
        );

    public Task EndAsync(long incarnationId, IEnumerable<(Guid Id, int Attempt, JobOutcome End)> ended) =>
        db.RunAllAsync(
            ended.Select(job => new StoreStatement(
                $"""
                UPDATE {_jobs}
                SET state = @state, since = {NextSince(job.End)}, said = @said, failures = failures + @failed,
                    progress = @progress
                WHERE {IsAttempt}
                """,
                ("state", $"{job.End.State}"),
                ("said", job.End.Text),
                ("failed", job.End.Failures),
                ("progress", job.End.State == JobState.Done ? 1.0 : 0.0),
                ("id", $"{job.Id}"),
                ("attempt", job.Attempt),
                ("life", incarnationId)
            ))
        );

    public Task SaveProgressAsync(long incarnationId, IEnumerable<JobRun> runs) =>
        db.RunAllAsync(
            runs.Select(run => new StoreStatement(
                $"UPDATE {_jobs} SET progress = @progress WHERE {IsAttempt}",
                ("progress", run.Progress),
                ("id", $"{run.Id}"),
                ("attempt", run.Attempt),
                ("life", incarnationId)
            ))
        );

    /// <summary>Reads the running attempts of all nodes.</summary>
    public Task<List<RunningJob>> ReadRunningAsync() =>
        db.ReadAsync(
            row => new RunningJob(
                Guid.Parse(row.GetString(0)),
                row.GetInt32(1),
                row.GetInt64(2),
                row.GetBoolean(3),
                row.GetDouble(4)
            ),
            $"SELECT id, attempt, life, life IN {_members}, progress FROM {_jobs} WHERE state = 'Running'"
        );

    /// <summary>
    /// Returns the jobs of downed incarnations to their old place in the queue. From a job's third such loss on, the
    /// job instead waits for a random time. Jobs that were lost together then run at different times, so that a job
    /// that crashes its node does not keep interrupting the same other jobs.
    /// </summary>
    public Task<int> RequeueLostAsync() =>
        db.RunAsync(
            $"""
            UPDATE {_jobs}
            SET losses = losses + 1, said = 'Its node was lost, ' || (losses + 1) || ' of {LossesMax} times.',
                state = CASE WHEN losses + 1 < {LossesMax} THEN 'Queued' ELSE 'Failed' END,
                since = CASE WHEN losses < 2 THEN due
                    ELSE {store.Sql.NowMs} + {store.Sql.RandomBelow(MaxRandomDelayMs)} END
            WHERE {Unlocked($"SELECT id FROM {_jobs} WHERE state = 'Running' AND life NOT IN {_members}")}
            """
        );

    public async Task<bool> CancelAsync(Guid id) =>
        await db.RunAsync(
                $"""
                UPDATE {_jobs} SET state = 'Cancelled', since = {store.Sql.NowMs}
                WHERE id = @id AND state IN ('Queued', 'Running')
                """,
                ("id", $"{id}")
            )
            .ConfigureAwait(false) > 0;

    /// <summary>Cancels up to <paramref name="limit"/> queued jobs of a kind, and returns their number.</summary>
    public Task<int> CancelAsync(string kind, int limit) =>
        db.RunAsync(
            $"""
            UPDATE {_jobs} SET state = 'Cancelled', since = {store.Sql.NowMs}
            WHERE {Unlocked($"SELECT id FROM {_jobs} WHERE state = 'Queued' AND kind = @kind LIMIT {limit}")}
            """,
            ("kind", kind)
        );

    public async Task<bool> RetryAsync(Guid id) =>
        await db.RunAsync(
                $"""
                UPDATE {_jobs} SET {Requeue(store)}
                WHERE id = @id AND state IN ('Failed', 'Cancelled')
                """,
                ("id", $"{id}")
            )
            .ConfigureAwait(false) > 0;

    public async Task<Job?> FindAsync(Guid id) =>
        (await db.ReadAsync(Read, FindSql(store), ("id", $"{id}")).ConfigureAwait(false)).FirstOrDefault();

    public static async Task<Job?> FindAsync(StoreAddress store, StoreReader reader, Guid id) =>
        (await reader.ReadAsync(new(FindSql(store), ("id", $"{id}")), Read).ConfigureAwait(false)).FirstOrDefault();

    public async Task<string> ReadInputAsync(Guid id) =>
        $"{await db.ScalarAsync($"SELECT input FROM {_jobs} WHERE id = @id", ("id", $"{id}")).ConfigureAwait(false)}";

    /// <summary>
    /// Reads the newest jobs in a state, of all kinds if <paramref name="kind"/> is empty. Results are cut at 200 code
    /// points, and errors at 400. Among the queued jobs of one kind, those that have failed come first.
    /// </summary>
    public Task<List<Job>> NewestAsync(JobState state, string kind, int limit) =>
        db.ReadAsync(
            Read,
            $"""
            SELECT {Columns}, substr(said, 1, CASE WHEN state = 'Done' THEN 200 ELSE 400 END) FROM {_jobs}
            WHERE state = '{state}' {OfKind(kind)}
            ORDER BY {(state == JobState.Queued && kind.Length > 0 ? "failures = 0," : "")} since DESC LIMIT {limit}
            """,
            ("kind", kind)
        );

    /// <summary>Counts the queued jobs whose first attempt may not start yet.</summary>
    public Task<long> CountDelayedAsync() =>
        db.CountAsync(
            $"SELECT count(*) FROM {_jobs} WHERE state = 'Queued' AND since > {store.Sql.NowMs} AND attempt = 0"
        );

    /// <summary>Counts the jobs in a state, of all kinds if <paramref name="kind"/> is empty.</summary>
    public Task<long> CountAsync(JobState state, string kind = "") =>
        db.CountAsync($"SELECT count(*) FROM {_jobs} WHERE state = '{state}' {OfKind(kind)}", ("kind", kind));

    /// <summary>
    /// Deletes up to <paramref name="limit"/> jobs in a state, beyond the newest <paramref name="keep"/>. Returns their
    /// number. A job stays while an entity waits for its outcome.
    /// </summary>
    public Task<int> TrimAsync(JobState state, int keep, int limit) =>
        db.RunAsync(
            $"""
            DELETE FROM {_jobs}
            WHERE state || '' = '{state}' AND id IN (
                SELECT id FROM {_jobs} j
                WHERE state = '{state}' AND NOT EXISTS (
                    SELECT 1 FROM {store.Table(EffectTable.Name)} WHERE lane = '{EffectAddress.JobLanePrefix}' || j.id)
                ORDER BY since DESC LIMIT {limit} OFFSET {keep})
            """
        );

    /// <summary>
    /// Returns the SQL condition that a job is among the ids of a query, and no other node is changing it.
    /// </summary>
    private string Unlocked(string ids) => store.Sql.AmongUnlocked("id", ids);

    private string DueIds(JobClaim claim, int limit) =>
        $"""
            SELECT id FROM {_jobs} WHERE {IsDue(store, "@kind")} {(claim.Id.Length > 0 ? "AND id = @id" : "")}
            ORDER BY since LIMIT {limit}
            """;

    private string NextSince(JobOutcome end) =>
        end == JobOutcome.Requeued ? "due" : $"{store.Sql.NowMs} + {(long)end.Pause.TotalMilliseconds}";

    private static string OfKind(string kind) => kind.Length > 0 ? "AND kind = @kind" : "";

    private static string FindSql(StoreAddress store) =>
        $"SELECT {Columns}, said FROM {store.Table(JobSchema.Jobs)} WHERE id = @id";

    private static Job Read(DbDataReader row)
    {
        var state = Enum.Parse<JobState>(row.GetString(2));
        var resultOrError = row.GetString(8);
        return new Job(
            Guid.Parse(row.GetString(0)),
            row.GetString(1),
            state,
            row.GetString(3),
            row.GetInt32(4),
            row.GetDouble(5),
            ReadTime(row, 6),
            ReadTime(row, 7),
            state == JobState.Done ? resultOrError : "",
            state == JobState.Done ? "" : resultOrError
        );
    }

    private static DateTimeOffset ReadTime(DbDataReader row, int column) =>
        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));
}
