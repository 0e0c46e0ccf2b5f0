using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Finds out how many connections a PostgreSQL database has left for a node.</summary>
internal static class FreeConnections
{
    private const string ByLimits = """
        SELECT 1 + least(
            CAST(current_setting('max_connections') AS bigint)
                - CAST(current_setting('superuser_reserved_connections') AS bigint)
                - (SELECT CAST(sum(numbackends) AS bigint) FROM pg_stat_database),
            (SELECT rolconnlimit - (SELECT count(*) FROM pg_stat_activity WHERE usesysid = r.oid)
             FROM pg_roles r
             WHERE rolname = session_user AND rolconnlimit >= 0 AND NOT rolsuper),
            (SELECT datconnlimit - numbackends
             FROM pg_database d JOIN pg_stat_database s ON s.datid = d.oid
             WHERE d.datname = current_database() AND datconnlimit >= 0))
        """;

    /// <summary>Returns the number, including the given session. It may stop counting at <paramref name="enough"/>.</summary>
    public static async Task<int> CountAsync(StoreSession db, PostgresConnections connections, int enough)
    {
        // A pooler invents the process id that it reports at the login, and tells nobody the size of its pool.
        var backend = await db.ScalarAsync("SELECT pg_backend_pid()").ConfigureAwait(false);
        var mayRead = await db.ScalarAsync(
                "SELECT bool_and(has_table_privilege(name, 'SELECT')) "
                    + "FROM unnest(ARRAY['pg_stat_activity', 'pg_stat_database', 'pg_roles', 'pg_database']) name"
            )
            .ConfigureAwait(false);
        return mayRead is true && Equals(backend, ((NpgsqlConnection)db.Connection).ProcessID)
            ? (int)await db.CountAsync(ByLimits).ConfigureAwait(false)
            : 1 + await ByOpeningAsync(connections, enough - 1).ConfigureAwait(false);
    }

    private static async Task<int> ByOpeningAsync(PostgresConnections connections, int wanted)
    {
        var attempts = Enumerable
            .Range(0, wanted)
            .Select(_ => connections.OpenOwnAsync(SessionKind.HostProbe))
            .ToList();
        await ((Task)Task.WhenAll(attempts)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var opened = attempts.FindAll(attempt => attempt.IsCompletedSuccessfully); // A failure is the answer here.
        foreach (var session in opened)
            await session.Result.DisposeAsync().ConfigureAwait(false);
        return opened.Count;
    }
}
