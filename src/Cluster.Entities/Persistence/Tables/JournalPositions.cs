using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Persistence;

/// <summary>Helpers for readers that tail the journal by position, which is the column <c>ordering</c>.</summary>
/// <remarks>
/// PostgreSQL assigns a position before the commit, so a missing position may belong to a late commit or to a failed
/// one. A writer holds its lock on the table from before it takes a position until its rows are visible. So no row can
/// appear below a visible position once all transactions that held the lock at that time have ended. This needs no
/// timeout, and no cooperation from the writers.
/// </remarks>
internal static class JournalPositions
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Returns the query for the newest position. It skips the rows whose persistence id begins with
    /// <paramref name="temporaryPrefix"/>, because they are soon deleted, and SQLite then reuses their positions.
    /// </summary>
    public static string Newest(StoreAddress store, string temporaryPrefix) =>
        $"""
            SELECT ordering FROM {store.Table(JournalSchema.Journal)}
            WHERE {store.Sql.Position}(persistence_id, '{temporaryPrefix}') <> 1 ORDER BY ordering DESC LIMIT 1
            """;

    /// <summary>Waits until no row can appear below a position that was visible before the call.</summary>
    /// <inheritdoc cref="WritersAsync" path="/exception" />
    public static async Task SettleAsync(StoreAddress store, StoreReader reader, CancellationToken stop)
    {
        for (var writers = await WritersAsync(store, reader).ConfigureAwait(false); writers.Count > 0; )
        {
            await Task.Delay(s_pollInterval, stop).ConfigureAwait(false);
            writers = [.. writers.Intersect(await WritersAsync(store, reader).ConfigureAwait(false))];
        }
    }

    /// <summary>
    /// Returns the transactions that are writing to the journal. On SQLite it returns none, because positions become
    /// visible in order there.
    /// </summary>
    /// <exception cref="NpgsqlException">
    /// The server is a standby, which does not know the primary's writers.
    /// </exception>
    public static async Task<List<string>> WritersAsync(StoreAddress store, StoreReader reader)
    {
        if (store.Engine.HasOneWriter)
            return [];
        var statement = new StoreStatement(
            """
            SELECT pg_is_in_recovery(), ARRAY(
                SELECT virtualtransaction FROM pg_locks
                WHERE relation = to_regclass(@journal) AND mode = 'RowExclusiveLock'
                    AND database = (SELECT oid FROM pg_database WHERE datname = current_database()))
            """,
            ("journal", store.Table(JournalSchema.Journal))
        );
        var result = await reader
            .ReadAsync(statement, row => (IsStandby: row.GetBoolean(0), Writers: row.GetFieldValue<string[]>(1)))
            .ConfigureAwait(false);
        return result[0].IsStandby ? throw new NpgsqlException(PostgresHosts.ReadOnlyMessage) : [.. result[0].Writers];
    }
}
