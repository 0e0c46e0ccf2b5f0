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
    public static Task CreateAsync(StoreSession db, StoreAddress store, string name, bool fromBeginning) => db.RunAsync(
        $"""
        INSERT INTO {store.Table(RoomSchema.FeedCursors)}(name, position, seen_at)
        VALUES(@name, coalesce(({(fromBeginning ? "0" : JournalPositions.Newest(store, RoomJournal.ProbePrefix))}), 0), {store.Sql.NowMs})
        ON CONFLICT (name) DO NOTHING
        """,
        ("name", name));

    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task<long> LoadAsync() => line.WriteAsync(async db =>
    {
        await CreateAsync(db, line.Store, name, fromBeginning: false).ConfigureAwait(false); // The database may have gone back to before it was made.
        return await db.CountAsync($"SELECT position FROM {_cursors} WHERE name = @name", ("name", name)).ConfigureAwait(false);
    });

    /// <summary>Shows the retention that the handler is still in use.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public Task TouchAsync() =>
        line.WriteAsync(db => db.RunAsync($"UPDATE {_cursors} SET seen_at = {line.Store.Sql.NowMs} WHERE name = @name", ("name", name)));

    /// <summary>Moves it to a row. False if another node has moved it, or if the database has lost that row and may reuse its position.</summary>
    /// <exception cref="StoreUnavailableException">The database is unavailable.</exception>
    public async Task<bool> TryMoveAsync(long from, FeedRow to) => await line.WriteAsync(db => db.RunAsync(
        $"""
        UPDATE {_cursors} SET position = @to
        WHERE name = @name AND position = @from AND EXISTS (SELECT 1 FROM {_journal} WHERE ordering = @to AND created = @created)
        """,
        ("name", name), ("from", from), ("to", to.Position), ("created", to.Created))).ConfigureAwait(false) == 1;
}
