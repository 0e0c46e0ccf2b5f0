using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>Tables of jobs. The same statements for both databases; each may be run again. Times are Unix milliseconds by the store's clock.</summary>
internal static class JobSchema
{
    /// <summary>The ledger: one row a job. <c>said</c> is its result, or its last error.</summary>
    public const string Jobs = "ac_job";

    /// <summary>Kinds that any node has ever had.</summary>
    public const string Kinds = "ac_job_kind";

    /// <summary>Which incarnation can run which kind.</summary>
    public const string Hosts = "ac_job_host";

    /// <summary>Up to when each schedule's jobs are queued.</summary>
    public const string Schedules = "ac_schedule";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Jobs)}(
                    id TEXT PRIMARY KEY, kind TEXT NOT NULL, state TEXT NOT NULL, since BIGINT NOT NULL, due BIGINT NOT NULL,
                    life BIGINT NOT NULL DEFAULT 0, node TEXT NOT NULL DEFAULT '', attempt INTEGER NOT NULL DEFAULT 0, failures INTEGER NOT NULL DEFAULT 0,
                    losses INTEGER NOT NULL DEFAULT 0, progress DOUBLE PRECISION NOT NULL DEFAULT 0, trace TEXT NOT NULL, said TEXT NOT NULL DEFAULT '', input TEXT NOT NULL,
                    UNIQUE(state, since, kind, id))
                """,
            $"CREATE TABLE IF NOT EXISTS {store.Table(Kinds)}(kind TEXT PRIMARY KEY, mean_ms DOUBLE PRECISION NOT NULL)",
            $"CREATE TABLE IF NOT EXISTS {store.Table(Hosts)}(kind TEXT NOT NULL, life BIGINT NOT NULL, PRIMARY KEY(kind, life))",
            $"CREATE TABLE IF NOT EXISTS {store.Table(Schedules)}(name TEXT PRIMARY KEY, calendar TEXT NOT NULL, up_to BIGINT NOT NULL)",
        ];
}
