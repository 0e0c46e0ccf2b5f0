using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// Finds and changes the jobs that have failed for good. A job is <i>answered</i> once the entity that queued it gets a
/// command for its failure. That workflow has gone on, so running the job again could, say, charge a cancelled booking.
/// </summary>
internal sealed class FailedJobs(StoreAddress store, StoreSession db)
{
    public const string AnsweredWarning =
        "Its workflow has gone on, or may have, and will not learn the new result. Check that the job is still wanted.";

    private const string AnsweredName = "ac_job_answered";
    private const long ReportedMs = 24 * 3_600_000;

    private readonly string _jobs = store.Table(JobSchema.Jobs);
    private readonly string _answered = store.Table(AnsweredName);

    /// <summary>A job whose outcome is still on its way counts as answered, because it may be at any moment.</summary>
    private string IsAnswered =>
        $"""
            (EXISTS (SELECT 1 FROM {_answered} a WHERE a.id = j.id)
                OR EXISTS (SELECT 1 FROM {store.Table(
                EffectTable.Name
            )} WHERE lane = '{EffectAddress.JobLanePrefix}' || j.id))
            """;

    /// <summary>
    /// Earlier releases did not record answers, so the jobs that have failed under them count as answered.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(AnsweredName)}(id TEXT PRIMARY KEY)",
            $"""
                INSERT INTO {store.Table(AnsweredName)}
                SELECT id FROM {store.Table(JobSchema.Jobs)} WHERE state = 'Failed' ON CONFLICT DO NOTHING
                """,
        ];

    /// <summary>Returns the statement that records an answer. Commit it before the answer is sent.</summary>
    public static StoreStatement MarkAnswered(StoreAddress store, Guid id) =>
        new($"INSERT INTO {store.Table(AnsweredName)} VALUES(@id) ON CONFLICT DO NOTHING", ("id", $"{id}"));

    public async Task<bool> IsAnsweredAsync(Guid id) =>
        await db.CountAsync($"SELECT count(*) FROM {_answered} WHERE id = @id", ("id", $"{id}")).ConfigureAwait(false)
        > 0;

    /// <summary>Returns those of the jobs that a retry by kind leaves out.</summary>
    public Task<List<Guid>> AnsweredAmongAsync(IEnumerable<Guid> ids) =>
        db.ReadAsync(
            row => Guid.Parse(row.GetString(0)),
            $"SELECT id FROM {_jobs} j WHERE {store.Sql.Among("j.id", "ids")} AND {IsAnswered}",
            ("ids", store.Sql.List(ids.Select(id => $"{id}")))
        );

    public Task<long> CountAsync(string kind) =>
        db.CountAsync($"SELECT count(*) FROM {_jobs} WHERE state = 'Failed' AND kind = @kind", ("kind", kind));

    /// <summary>
    /// Returns a warning for each kind with recent failures. It has no count, so that it is logged once.
    /// </summary>
    public Task<List<Finding>> WarningsAsync() =>
        db.ReadAsync(
            row => Warning(row.GetString(0)),
            $"""
            SELECT DISTINCT kind FROM {_jobs} j
            WHERE state = 'Failed' AND since > {store.Sql.NowMs} - {ReportedMs} AND NOT {IsAnswered}
            ORDER BY 1 LIMIT {Finding.ReportedMax}
            """
        );

    /// <summary>
    /// Queues up to <paramref name="limit"/> unanswered jobs that failed before a time, and counts them.
    /// </summary>
    public Task<int> RetryAsync(string kind, long before, int limit) =>
        ChangeAsync(JobTable.Requeue(store), kind, before, limit);

    /// <summary>Like <see cref="RetryAsync"/>, but marks the jobs as cancelled.</summary>
    public Task<int> DismissAsync(string kind, long before, int limit) =>
        ChangeAsync("state = 'Cancelled'", kind, before, limit);

    /// <summary>Forgets the answers of jobs that are no longer kept.</summary>
    public Task<int> TrimAsync() =>
        db.RunAsync($"DELETE FROM {_answered} AS a WHERE NOT EXISTS (SELECT 1 FROM {_jobs} j WHERE j.id = a.id)");

    private static Finding Warning(string kind) =>
        Finding.Warning(
            Codes.JobsFailed,
            $"Jobs of the kind {kind} have failed for good. 'actorcluster jobs --state failed' shows why. "
                + $"Then run 'actorcluster jobs retry --kind {kind}', or 'actorcluster jobs dismiss {kind}'.",
            kind
        );

    private Task<int> ChangeAsync(string assignments, string kind, long before, int limit)
    {
        var ids = $"""
            SELECT id FROM {_jobs} j
            WHERE state = 'Failed' AND kind = @kind AND since <= @before AND NOT {IsAnswered} LIMIT {limit}
            """;
        return db.RunAsync(
            $"UPDATE {_jobs} SET {assignments} WHERE {store.Sql.AmongUnlocked("id", ids)}",
            ("kind", kind),
            ("before", before)
        );
    }
}
