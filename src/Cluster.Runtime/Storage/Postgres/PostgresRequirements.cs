using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>Rejects PostgreSQL setups on which a node would appear to work but would not.</summary>
internal static class PostgresRequirements
{
    /// <summary>
    /// Selects the database's encoding if it cannot hold every Unicode character, and no row if it can.
    /// </summary>
    public const string NarrowEncoding = """
        SELECT current_setting('server_encoding')
        WHERE current_setting('server_encoding') NOT IN ('UTF8', 'SQL_ASCII')
        """;

    /// <summary>
    /// Rejects a proxy that pools transactions. Such a proxy hands a session's server process (its backend) to the next
    /// client, and with it the lock that shows that a node is alive.
    /// </summary>
    /// <exception cref="ClusterStartException">The session does not keep its backend.</exception>
    public static async Task ExpectOwnSessionAsync(StoreSession db, StoreAddress store)
    {
        // The second session's open transaction occupies a backend. A pooling proxy would give it the first session's
        // backend, or move the first session to another one.
        const string SelectBackendId = "SELECT pg_backend_pid()";
        var firstBackend = await db.ScalarAsync(SelectBackendId).ConfigureAwait(false);
        await using var other = await store.OpenAsync(SessionKind.ShortStatements).ConfigureAwait(false);
        await using var openTransaction = await other.BeginAsync().ConfigureAwait(false);
        if (
            !Equals(firstBackend, await other.ScalarAsync(SelectBackendId).ConfigureAwait(false))
            && Equals(firstBackend, await db.ScalarAsync(SelectBackendId).ConfigureAwait(false))
        )
            return;
        throw new ClusterStartException(
            $"{StoreLocation.Describe(store)} is behind a proxy that pools transactions, "
                + "but a node needs a session of its own for the lock that "
                + "shows it is alive. Set PgBouncer's pool_mode to session, or connect directly."
        );
    }

    /// <summary>
    /// Rejects a database whose encoding is not Unicode. Call it only for a database without ActorCluster data: one
    /// that is already in use keeps working, with a warning.
    /// </summary>
    /// <exception cref="ClusterStartException">The encoding cannot hold every name.</exception>
    public static async Task ExpectUnicodeAsync(StoreSession db, StoreAddress store)
    {
        if (await db.ScalarAsync(NarrowEncoding).ConfigureAwait(false) is not string encoding)
            return;
        throw new ClusterStartException(
            $"{StoreLocation.Describe(store)} has the encoding {encoding}, which cannot hold all names and texts. "
                + "Use a database created with: CREATE DATABASE chat ENCODING 'UTF8' TEMPLATE template0"
        );
    }
}
