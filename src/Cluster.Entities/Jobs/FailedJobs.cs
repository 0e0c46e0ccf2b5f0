using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// What the entity that queued a job has made of its failure. Either way, it learns no second outcome.
/// </summary>
internal enum FailureAnswer
{
    /// <summary>Its rules had no command for the failure.</summary>
    Ignored,

    /// <summary>Its workflow has gone on, so running the job again could, say, charge a cancelled booking.</summary>
    Answered,
}

/// <summary>Finds and changes the jobs that have failed for good; see <see cref="FailureAnswer"/>.</summary>
internal sealed class FailedJobs(StoreAddress store, StoreSession db)
{
    private const string AnsweredName = "ac_job_answered";
    private const long ReportedMs = 24 * 3_600_000;
    private const int ReportedFailures = 5;

    private readonly string _jobs = store.Table(JobSchema.Jobs);
    private readonly string _answered = store.Table(AnsweredName);
    private readonly string _effects = store.Table(EffectTable.Name);

    /// <summary>A job whose outcome is still on its way counts as answered, because it may be at any moment.</summary>
    private string IsAnswered =>
        $"""
            (EXISTS (SELECT 1 FROM {_answered} a WHERE a.id = j.id AND a.answered = 1)
                OR EXISTS (SELECT 1 FROM {_effects} WHERE lane = '{EffectAddress.JobLanePrefix}' || j.id))
            """;

    /// <summary>
    /// The jobs that have failed before this table existed count as answered.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(AnsweredName)}(id TEXT PRIMARY KEY, answered INTEGER NOT NULL)",
            $"""
                INSERT INTO {store.Table(AnsweredName)}(id, answered)
                SELECT id, 1 FROM {store.Table(JobSchema.Jobs)} WHERE state = 'Failed' ON CONFLICT DO NOTHING
                """,
        ];

    /// <summary>Returns the statement that records an answer. Commit it before the entity gets a command.</summary>
    public static StoreStatement Record(StoreAddress store, Guid id, FailureAnswer answer) =>
        new(
            $"""
            INSERT INTO {store.Table(AnsweredName)} AS a(id, answered) VALUES(@id, @answered)
            ON CONFLICT (id) DO UPDATE SET answered = {store.Sql.Greatest}(a.answered, @answered)
            """,
            ("id", $"{id}"),
            ("answered", answer == FailureAnswer.Answered ? 1 : 0)
        );

    /// <summary>Returns what an operator must know about retrying such a job.</summary>
    public static string WarningFor(FailureAnswer answer) =>
        answer == FailureAnswer.Answered
            ? "Its workflow has gone on, or may have, and will not learn the new result. Check that the job is still wanted."
            : "Its entity has ignored the failure, and will not learn the new result. If it waits for one, send it a command.";

    /// <summary>Returns the answers of those jobs whose failure an entity has got.</summary>
    public async Task<Dictionary<Guid, FailureAnswer>> ReadAnswersAsync(IEnumerable<Guid> ids) =>
        (
            await db.ReadAsync(
                    row =>
                        (
                            Guid.Parse(row.GetString(0)),
                            row.GetInt32(1) == 1 ? FailureAnswer.Answered : FailureAnswer.Ignored
                        ),
                    $"SELECT id, answered FROM {_answered} WHERE {store.Sql.Among("id", "ids")}",
                    ("ids", store.Sql.List(ids.Select(id => $"{id}")))
                )
                .ConfigureAwait(false)
        ).ToDictionary();

    /// <summary>Counts the failed jobs of a kind, and those of them whose failure an entity has ignored.</summary>
    public async Task<(long All, long Ignored)> CountAsync(string kind) =>
        (
            await db.ReadAsync(
                    row => (row.GetInt64(0), row.GetInt64(1)),
                    $"""
                    SELECT count(*), count(a.id) FROM {_jobs} j LEFT JOIN {_answered} a ON a.id = j.id AND a.answered = 0
                    WHERE state = 'Failed' AND kind = @kind
                    """,
                    ("kind", kind)
                )
                .ConfigureAwait(false)
        )[0];

    /// <summary>Returns a warning for each kind whose jobs fail again and again, but still have attempts.</summary>
    public Task<List<Finding>> FailingWarningsAsync() =>
        db.ReadAsync(
            row => FailingWarning(row.GetString(0)),
            $"""
            SELECT DISTINCT kind FROM {_jobs} WHERE state = 'Queued' AND failures >= {ReportedFailures}
            ORDER BY 1 LIMIT {Finding.ReportedMax}
            """
        );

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

    private static Finding FailingWarning(string kind) =>
        Finding.Warning(
            Codes.JobsFailing,
            $"Jobs of the kind {kind} keep failing, and are still retried. "
                + $"'actorcluster jobs --state queued --kind {kind}' shows why.",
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
