using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>Refuses a PostgreSQL setup on which a node would seem to work and would not.</summary>
internal static class PostgresFitness
{
    /// <summary>The name of the database's encoding if it cannot hold every character; no row if it can.</summary>
    public const string NarrowEncoding =
        "SELECT current_setting('server_encoding') WHERE current_setting('server_encoding') NOT IN ('UTF8', 'SQL_ASCII')";

    /// <summary>A proxy that pools transactions gives a session's backend to the next client, and with it the lock that shows a node is alive.</summary>
    /// <exception cref="ClusterStartException">The session does not keep its backend.</exception>
    public static async Task ExpectOwnSessionAsync(StoreSession db, StoreAddress store)
    {
        const string Backend = "SELECT pg_backend_pid()";
        var first = await db.AskAsync(Backend).ConfigureAwait(false);
        await using var other = await store.OpenAsync(SessionKind.Prompt).ConfigureAwait(false);
        await using var held = await other.BeginAsync().ConfigureAwait(false);
        if (
            !Equals(first, await other.AskAsync(Backend).ConfigureAwait(false))
            && Equals(first, await db.AskAsync(Backend).ConfigureAwait(false))
        )
            return;
        throw new ClusterStartException(
            $"{StoreLocation.Describe(store)} is behind a proxy that pools transactions, but a node needs a session of its own for the lock that "
                + "shows it is alive. Set PgBouncer's pool_mode to session, or connect directly."
        );
    }

    /// <summary>For a database that holds nothing of ours yet. One that is in use goes on, with a warning.</summary>
    /// <exception cref="ClusterStartException">Its encoding cannot hold every name.</exception>
    public static async Task ExpectUnicodeAsync(StoreSession db, StoreAddress store)
    {
        if (await db.AskAsync(NarrowEncoding).ConfigureAwait(false) is not string encoding)
            return;
        throw new ClusterStartException(
            $"{StoreLocation.Describe(store)} has the encoding {encoding}, which cannot hold all names and texts. "
                + "Use a database made by: CREATE DATABASE chat ENCODING 'UTF8' TEMPLATE template0"
        );
    }
}
