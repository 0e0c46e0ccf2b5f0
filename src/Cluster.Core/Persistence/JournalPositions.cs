using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Persistence;

/// <summary>For those who follow the journal by its positions (<c>ordering</c>).</summary>
/// <remarks>
/// PostgreSQL assigns a position before the commit, so a missing one may be a commit that is late, or one that failed. A writer holds its
/// lock on the table from before it takes a position until its rows are visible. So once all transactions have ended that held that lock
/// after a position was visible, nothing can appear below it. This needs no timeout, and nothing of the writers.
/// </remarks>
internal static class JournalPositions
{
    private static readonly TimeSpan s_writersPause = TimeSpan.FromMilliseconds(20);

    /// <summary>Selects the newest position. It passes over temporary rows, whose positions SQLite reuses.</summary>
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
            await Task.Delay(s_writersPause, stop).ConfigureAwait(false);
            writers = [.. writers.Intersect(await WritersAsync(store, reader).ConfigureAwait(false))];
        }
    }

    /// <summary>The transactions that are writing to the journal. None on SQLite, whose positions become visible in order.</summary>
    /// <exception cref="NpgsqlException">The server is a standby, which does not know the primary's writers.</exception>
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
        var answer = await reader
            .ReadAsync(statement, row => (IsStandby: row.GetBoolean(0), Writers: row.GetFieldValue<string[]>(1)))
            .ConfigureAwait(false);
        return answer[0].IsStandby ? throw new NpgsqlException(PostgresHosts.ReadOnly) : [.. answer[0].Writers];
    }
}
