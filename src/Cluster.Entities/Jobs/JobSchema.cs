using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// Names and creates the tables for jobs. The statements are idempotent, and the same for both databases. Times are
/// Unix milliseconds by the database's clock, and <c>life</c> is the id of a node incarnation.
/// </summary>
internal static class JobSchema
{
    /// <summary>
    /// The job table, with one row for each job. The column <c>said</c> is the job's result or its last error.
    /// <c>failures</c> counts the failed attempts, and <c>losses</c> the attempts whose node was downed. <c>since</c>
    /// is when the job entered its state or, if it is queued, the earliest time at which it may start. <c>due</c> is
    /// the time for which it was originally scheduled or submitted. <c>trace</c> is the id of the span that submitted
    /// it.
    /// </summary>
    public const string Jobs = "ac_job";

    /// <summary>
    /// The table of the kinds of jobs that any node has ever had. <c>mean_ms</c> is the moving average of a kind's run
    /// time; 0 if none is recorded.
    /// </summary>
    public const string Kinds = "ac_job_kind";

    /// <summary>The table that records which incarnation can run which kind.</summary>
    public const string Hosts = "ac_job_host";

    /// <summary>
    /// The table that records up to which time each schedule's jobs have been queued (<c>up_to</c>). <c>calendar</c> is
    /// a text that changes when the cron expression or the time zone is edited, or the schedule is paused or resumed.
    /// </summary>
    public const string Schedules = "ac_schedule";

    /// <summary>
    /// The table that gives an unfinished job its <see cref="JobLane.Part"/>, and a hash of the user for whom it runs.
    /// </summary>
    public const string Owners = "ac_job_owner";

    /// <summary>The table of <see cref="OfferedParts"/>.</summary>
    public const string Parts = "ac_job_part";

    /// <summary>The second migration, with which jobs take turns.</summary>
    public static IReadOnlyList<string> ForTurns(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Owners)}(
                    id TEXT PRIMARY KEY, part TEXT NOT NULL, owner BIGINT NOT NULL, UNIQUE(owner, id))
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Parts)}(
                    kind TEXT NOT NULL, part TEXT NOT NULL, offered_at BIGINT NOT NULL, PRIMARY KEY(kind, part))
                """,
            $"CREATE INDEX IF NOT EXISTS {Jobs}_queue ON {store.Table(Jobs)}(state, kind, since) "
                + "WHERE state = 'Queued'",
        ];

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Jobs)}(
                    id TEXT PRIMARY KEY, kind TEXT NOT NULL, state TEXT NOT NULL, since BIGINT NOT NULL,
                    due BIGINT NOT NULL, life BIGINT NOT NULL DEFAULT 0, node TEXT NOT NULL DEFAULT '',
                    attempt INTEGER NOT NULL DEFAULT 0, failures INTEGER NOT NULL DEFAULT 0,
                    losses INTEGER NOT NULL DEFAULT 0, progress DOUBLE PRECISION NOT NULL DEFAULT 0,
                    trace TEXT NOT NULL, said TEXT NOT NULL DEFAULT '', input TEXT NOT NULL,
                    UNIQUE(state, since, kind, id))
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Kinds)}(
                    kind TEXT PRIMARY KEY, mean_ms DOUBLE PRECISION NOT NULL)
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Hosts)}(
                    kind TEXT NOT NULL, life BIGINT NOT NULL, PRIMARY KEY(kind, life))
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Schedules)}(
                    name TEXT PRIMARY KEY, calendar TEXT NOT NULL, up_to BIGINT NOT NULL)
                """,
        ];
}
