using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>
/// One feed handler's position in the journal: all events up to it have been handled. It is stored in the same database
/// as the journal, so a restore or a failover rolls both back together.
/// </summary>
internal sealed class FeedCursor(StoreConnection connection, string name)
{
    private readonly string _cursors = connection.Store.Table(FeedCursorTable.Name);
    private readonly string _journal = connection.Store.Table(JournalSchema.Journal);

    /// <summary>Creates the cursor, unless one with that name exists.</summary>
    public static Task CreateAsync(StoreSession db, StoreAddress store, string name, bool fromBeginning)
    {
        var start = fromBeginning ? "0" : JournalPositions.Newest(store, RoomJournal.ProbePrefix);
        return db.RunAsync(
            $"""
            INSERT INTO {store.Table(FeedCursorTable.Name)}(name, position, seen_at)
            VALUES(@name, coalesce(({start}), 0), {store.Sql.NowMs})
            ON CONFLICT (name) DO NOTHING
            """,
            ("name", name)
        );
    }

    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task<long> LoadAsync() =>
        connection.WriteAsync(async db =>
        {
            // The database may have been rolled back to a time before the cursor was created.
            await CreateAsync(db, connection.Store, name, fromBeginning: false).ConfigureAwait(false);
            return await db.CountAsync($"SELECT position FROM {_cursors} WHERE name = @name", ("name", name))
                .ConfigureAwait(false);
        });

    /// <summary>Records that the handler is still in use, so that the retention keeps its unhandled events.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task TouchAsync() =>
        connection.WriteAsync(db =>
            db.RunAsync(
                $"UPDATE {_cursors} SET seen_at = {connection.Store.Sql.NowMs} WHERE name = @name",
                ("name", name)
            )
        );

    /// <summary>
    /// Moves the cursor by compare-and-set. Returns false if another node has moved it, or if the database has lost
    /// rows and may reuse their positions.
    /// </summary>
    /// <param name="from">The expected position.</param>
    /// <param name="to">The new position.</param>
    /// <param name="lastRead">The newest row that was read. If it no longer exists, the database has lost rows.</param>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task<bool> TryMoveAsync(long from, long to, FeedRow lastRead) =>
        connection.WriteAsync(db => TryMoveAsync(db, from, to, lastRead));

    /// <summary>Moves the cursor by compare-and-set within the caller's transaction.</summary>
    public async Task<bool> TryMoveAsync(StoreSession db, long from, long to, FeedRow lastRead) =>
        await db.RunAsync(
                $"""
                UPDATE {_cursors} SET position = @to
                WHERE name = @name AND position = @from
                    AND EXISTS (SELECT 1 FROM {_journal} WHERE ordering = @witness AND created = @created)
                """,
                ("name", name),
                ("from", from),
                ("to", to),
                ("witness", lastRead.Position),
                ("created", lastRead.Created)
            )
            .ConfigureAwait(false) == 1;
}
