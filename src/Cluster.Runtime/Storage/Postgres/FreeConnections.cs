using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Finds out how many connections a PostgreSQL database has left for a node.</summary>
internal static class FreeConnections
{
    /// <summary>The limits of the server, the role and the database, and how much of each is used.</summary>
    private const string ByLimits = """
        SELECT CAST(1 + min(allowed - used) AS integer), CAST(min(allowed) AS integer)
        FROM (
            SELECT CAST(current_setting('max_connections') AS bigint)
                    - CAST(current_setting('superuser_reserved_connections') AS bigint),
                (SELECT CAST(sum(numbackends) AS bigint) FROM pg_stat_database)
            UNION ALL
            SELECT rolconnlimit, (SELECT count(*) FROM pg_stat_activity WHERE usesysid = r.oid)
            FROM pg_roles r
            WHERE rolname = session_user AND rolconnlimit >= 0 AND NOT rolsuper
            UNION ALL
            SELECT datconnlimit, numbackends
            FROM pg_database d JOIN pg_stat_database s ON s.datid = d.oid
            WHERE d.datname = current_database() AND datconnlimit >= 0
        ) limits(allowed, used)
        """;

    /// <summary>
    /// Returns how many are free, including the given session, and how many are allowed. Behind a pooler, both are the
    /// free ones, and counting stops at <paramref name="enough"/>.
    /// </summary>
    public static async Task<(int Free, int Limit)> CountAsync(
        StoreSession db,
        PostgresConnections connections,
        int enough
    )
    {
        // A pooler invents the process id that it reports at the login, and tells nobody the size of its pool.
        var backend = await db.ScalarAsync("SELECT pg_backend_pid()").ConfigureAwait(false);
        var mayRead = await db.ScalarAsync(
                "SELECT bool_and(has_table_privilege(name, 'SELECT')) "
                    + "FROM unnest(ARRAY['pg_stat_activity', 'pg_stat_database', 'pg_roles', 'pg_database']) name"
            )
            .ConfigureAwait(false);
        if (mayRead is true && Equals(backend, ((NpgsqlConnection)db.Connection).ProcessID))
            return (await db.ReadAsync(row => (row.GetInt32(0), row.GetInt32(1)), ByLimits).ConfigureAwait(false))[0];
        var free = 1 + await ByOpeningAsync(connections, enough - 1).ConfigureAwait(false);
        return (free, free);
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
