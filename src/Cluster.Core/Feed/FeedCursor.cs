using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>One handler's position in the journal. It lives in the same database, so a restore or a failover takes both back together.</summary>
internal sealed class FeedCursor(StoreLine line, string name)
{
    private readonly string _cursors = line.Store.Table(RoomSchema.FeedCursors);
    private readonly string _journal = line.Store.Table(JournalSchema.Journal);

    /// <summary>Creates it, unless the name is known.</summary>
    public static Task CreateAsync(StoreSession db, StoreAddress store, string name, bool fromBeginning) =>
        db.RunAsync(
            $"""
            INSERT INTO {store.Table(RoomSchema.FeedCursors)}(name, position, seen_at)
            VALUES(@name, coalesce(({(
                fromBeginning ? "0" : JournalPositions.Newest(store, RoomJournal.ProbePrefix)
            )}), 0), {store.Sql.NowMs})
            ON CONFLICT (name) DO NOTHING
            """,
            ("name", name)
        );

    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task<long> LoadAsync() =>
        line.WriteAsync(async db =>
        {
            await CreateAsync(db, line.Store, name, fromBeginning: false).ConfigureAwait(false); // The database may have gone back to before it was made.
            return await db.CountAsync($"SELECT position FROM {_cursors} WHERE name = @name", ("name", name))
                .ConfigureAwait(false);
        });

    /// <summary>Shows the retention that the handler is still in use.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task TouchAsync() =>
        line.WriteAsync(db =>
            db.RunAsync($"UPDATE {_cursors} SET seen_at = {line.Store.Sql.NowMs} WHERE name = @name", ("name", name))
        );

    /// <summary>Moves it. False if another node has moved it, or if the database has lost rows and may reuse their positions.</summary>
    /// <param name="from">Where it must be.</param>
    /// <param name="to">Its new position.</param>
    /// <param name="witness">The newest row that was read, which must still exist.</param>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task<bool> TryMoveAsync(long from, long to, FeedRow witness) =>
        line.WriteAsync(db => TryMoveAsync(db, from, to, witness));

    /// <summary>The same within a transaction.</summary>
    public async Task<bool> TryMoveAsync(StoreSession db, long from, long to, FeedRow witness) =>
        await db.RunAsync(
                $"""
                UPDATE {_cursors} SET position = @to
                WHERE name = @name AND position = @from AND EXISTS (SELECT 1 FROM {_journal} WHERE ordering = @witness AND created = @created)
                """,
                ("name", name),
                ("from", from),
                ("to", to),
                ("witness", witness.Position),
                ("created", witness.Created)
            )
            .ConfigureAwait(false) == 1;
}
