using System.Data.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>A job that is to be queued; without a due time it is due now.</summary>
internal sealed record NewJob(Guid Id, string Kind, string Input, string Trace = "", DateTimeOffset? DueAt = null);

/// <summary>A job that an incarnation has taken.</summary>
internal sealed record TakenJob(string Kind, JobRun Run, int Failures, string Trace);

/// <summary>An attempt that runs, by the ledger's word.</summary>
internal sealed record HeldJob(Guid Id, int Attempt, long IncarnationId, bool IsMember, double Progress);

/// <summary>
/// The rows of jobs. Only the incarnation and attempt that a row names can end it, so a job is recorded as done once.
/// </summary>
internal sealed class JobTable(StoreAddress store, StoreSession db)
{
    /// <summary>A job that so many nodes have died with is taken for the cause.</summary>
    public const int LossesMax = 10;

    private const int LotMsMax = 60_000;
    private const string Columns = "id, kind, state, node, attempt, progress, due, since";
    private const string OfAttempt = "id = @id AND attempt = @attempt AND life = @life AND state || '' = 'Running'"; // Not by the index of states.

    private readonly string _jobs = store.Table(JobSchema.Jobs);
    private readonly string _members = $"(SELECT id FROM {store.Table("ac_life")} WHERE state = 'In')";

    private string Due =>
        $"FROM {_jobs} WHERE state = 'Queued' AND since <= {store.Sql.NowMs} AND {store.Sql.Among("kind", "kinds")} ORDER BY since";

    public Task AddAsync(IEnumerable<NewJob> jobs) =>
        db.RunAllAsync(
            jobs.Select(job => new StoreStatement(
                $"""
                INSERT INTO {_jobs}(id, kind, state, since, due, trace, input)
                VALUES(@id, @kind, 'Queued', {store.Sql.NowMs}, coalesce(nullif(@due, 0), {store.Sql.NowMs}), @trace, @input) ON CONFLICT DO NOTHING
                """,
                ("id", $"{job.Id}"),
                ("kind", job.Kind),
                ("due", job.DueAt?.ToUnixTimeMilliseconds() ?? 0),
                ("trace", job.Trace),
                ("input", job.Input)
            ))
        );

    /// <summary>Any job waits or runs.</summary>
    public async Task<bool> IsAnyOpenAsync() =>
        (
            await db.ReadAsync(_ => true, $"SELECT 1 FROM {_jobs} WHERE state >= 'Queued' ORDER BY state LIMIT 1")
                .ConfigureAwait(false)
        ).Count > 0; // The others sort before these.

    public async Task<bool> IsAnyDueAsync(IEnumerable<string> kinds) =>
        (
            await db.ReadAsync(_ => true, $"SELECT 1 {Due} LIMIT 1", ("kinds", store.Sql.List(kinds)))
                .ConfigureAwait(false)
        ).Count > 0;

    /// <summary>Takes the oldest jobs that are due; none for an incarnation that is down.</summary>
    public Task<List<TakenJob>> TakeAsync(Incarnation incarnation, IEnumerable<string> kinds, int most) =>
        db.ReadAsync(
            row => new TakenJob(
                row.GetString(1),
                new JobRun(Guid.Parse(row.GetString(0)), row.GetString(2))
                {
                    Attempt = row.GetInt32(3),
                    DueAt = At(row, 4),
                },
                row.GetInt32(5),
                row.GetString(6)
            ),
            $"""
            UPDATE {_jobs} SET state = 'Running', since = {store.Sql.NowMs}, life = @life, node = @node, attempt = attempt + 1, progress = 0
            WHERE {Free(
                $"SELECT id {Due} LIMIT {most}"
            )} AND @life IN {_members} RETURNING id, kind, input, attempt, due, failures, trace
            """,
            ("life", incarnation.Id),
            ("node", incarnation.Name),
            ("kinds", store.Sql.List(kinds))
        );

    public Task EndAsync(long incarnationId, IEnumerable<(Guid Id, int Attempt, JobEnd End)> ended) =>
        db.RunAllAsync(
            ended.Select(job => new StoreStatement(
                $"UPDATE {_jobs} SET state = @state, since = {Since(job.End)}, said = @said, failures = failures + @failed, progress = @progress WHERE {OfAttempt}",
                ("state", $"{job.End.State}"),
                ("said", job.End.Text),
                ("failed", job.End.IsFailure ? 1 : 0),
                ("progress", job.End.State == JobState.Done ? 1.0 : 0.0),
                ("id", $"{job.Id}"),
                ("attempt", job.Attempt),
                ("life", incarnationId)
            ))
        );

    public Task NoteProgressAsync(long incarnationId, IEnumerable<JobRun> runs) =>
        db.RunAllAsync(
            runs.Select(run => new StoreStatement(
                $"UPDATE {_jobs} SET progress = @progress WHERE {OfAttempt}",
                ("progress", run.Progress),
                ("id", $"{run.Id}"),
                ("attempt", run.Attempt),
                ("life", incarnationId)
            ))
        );

    public Task<List<HeldJob>> HeldAsync() =>
        db.ReadAsync(
            row => new HeldJob(
                Guid.Parse(row.GetString(0)),
                row.GetInt32(1),
                row.GetInt64(2),
                row.GetBoolean(3),
                row.GetDouble(4)
            ),
            $"SELECT id, attempt, life, life IN {_members}, progress FROM {_jobs} WHERE state = 'Running'"
        );

    /// <summary>
    /// Returns the jobs of downed incarnations to their old place in the queue. From the third loss on, each waits for
    /// a random time, which separates a job that crashes its node from the others.
    /// </summary>
    public Task<int> FreeLostAsync() =>
        db.RunAsync(
            $"""
            UPDATE {_jobs} SET losses = losses + 1, said = 'Its node was lost, ' || (losses + 1) || ' of {LossesMax} times.',
                state = CASE WHEN losses + 1 < {LossesMax} THEN 'Queued' ELSE 'Failed' END,
                since = CASE WHEN losses < 2 THEN due ELSE {store.Sql.NowMs} + {store.Sql.RandomBelow(LotMsMax)} END
            WHERE {Free($"SELECT id FROM {_jobs} WHERE state = 'Running' AND life NOT IN {_members}")}
            """
        );

    public async Task<bool> CancelAsync(Guid id) =>
        await db.RunAsync(
                $"UPDATE {_jobs} SET state = 'Cancelled', since = {store.Sql.NowMs} WHERE id = @id AND state IN ('Queued', 'Running')",
                ("id", $"{id}")
            )
            .ConfigureAwait(false) > 0;

    /// <summary>Some of those that wait; returns how many.</summary>
    public Task<int> CancelAsync(string kind, int most) =>
        db.RunAsync(
            $"UPDATE {_jobs} SET state = 'Cancelled', since = {store.Sql.NowMs} WHERE {Free($"SELECT id FROM {_jobs} WHERE state = 'Queued' AND kind = @kind LIMIT {most}")}",
            ("kind", kind)
        );

    public async Task<bool> RetryAsync(Guid id) =>
        await db.RunAsync(
                $"UPDATE {_jobs} SET state = 'Queued', since = {store.Sql.NowMs}, failures = 0, losses = 0 WHERE id = @id AND state IN ('Failed', 'Cancelled')",
                ("id", $"{id}")
            )
            .ConfigureAwait(false) > 0;

    public async Task<Job?> FindAsync(Guid id) =>
        (
            await db.ReadAsync(Read, $"SELECT {Columns}, said FROM {_jobs} WHERE id = @id", ("id", $"{id}"))
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>With the beginnings of their results.</summary>
    public Task<List<Job>> NewestAsync(JobState state, int most) =>
        db.ReadAsync(
            Read,
            $"SELECT {Columns}, substr(said, 1, 200) FROM {_jobs} WHERE state = '{state}' ORDER BY since DESC LIMIT {most}"
        );

    public Task<long> CountAsync(JobState state) =>
        db.CountAsync($"SELECT count(*) FROM {_jobs} WHERE state = '{state}'");

    /// <summary>Lets go of some beyond the newest; returns how many.</summary>
    public Task<int> TrimAsync(JobState state, int keep, int most) =>
        db.RunAsync(
            $"DELETE FROM {_jobs} WHERE state || '' = '{state}' AND id IN (SELECT id FROM {_jobs} WHERE state = '{state}' ORDER BY since DESC LIMIT {most} OFFSET {keep})"
        );

    /// <summary>Of those ids, the ones that no other node is changing.</summary>
    private string Free(string ids) => store.Sql.AmongUnlocked("id", ids);

    private string Since(JobEnd end) =>
        end == JobEnd.GivenBack ? "due" : $"{store.Sql.NowMs} + {(long)end.Pause.TotalMilliseconds}";

    private static Job Read(DbDataReader row)
    {
        var (state, said) = (Enum.Parse<JobState>(row.GetString(2)), row.GetString(8));
        return new Job(
            Guid.Parse(row.GetString(0)),
            row.GetString(1),
            state,
            row.GetString(3),
            row.GetInt32(4),
            row.GetDouble(5),
            At(row, 6),
            At(row, 7),
            state == JobState.Done ? said : "",
            state == JobState.Done ? "" : said
        );
    }

    private static DateTimeOffset At(DbDataReader row, int column) =>
        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));
}
