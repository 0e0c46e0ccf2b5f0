using System.Globalization;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>
/// The progress of a feed handler. A room with a waiting event holds the cursor back, so this also records which events
/// after the cursor are already handled.
/// </summary>
/// <param name="ReadTo">All events up to this position are handled, except in the waiting rooms.</param>
/// <param name="Waiting">The position of the first waiting event of each such room, in ascending order.</param>
internal sealed record FeedProgress(long ReadTo, IReadOnlyList<long> Waiting)
{
    /// <summary>The position up to which all events are handled.</summary>
    public long Cursor => Waiting.Count > 0 ? Waiting[0] - 1 : ReadTo;

    public bool IsSameAs(FeedProgress other) => ReadTo == other.ReadTo && Waiting.SequenceEqual(other.Waiting);
}

/// <summary>
/// Stores one row for each handler, with its <see cref="FeedProgress"/> from the last time that rooms were waiting.
/// </summary>
internal sealed class FeedProgressTable(StoreAddress store)
{
    private readonly string _table = store.Table("ac_feed_progress");

    public string Statement =>
        // "name" is the handler's name. "read_to" and "waiting" hold FeedProgress.ReadTo and FeedProgress.Waiting.
        $"CREATE TABLE IF NOT EXISTS {_table}(name TEXT PRIMARY KEY, read_to BIGINT NOT NULL, waiting TEXT NOT NULL)";

    /// <summary>
    /// Loads the progress. The stored row is used only if the cursor that follows from it equals the stored cursor;
    /// otherwise the row is outdated. That happens because the cursor is moved without updating the row while no room
    /// is waiting.
    /// </summary>
    public async Task<FeedProgress> LoadAsync(StoreSession db, string name, long cursor)
    {
        var stored = await db.ReadAsync(
                row => new FeedProgress(row.GetInt64(0), [.. row.GetString(1).Split(',').Select(Parse)]),
                $"SELECT read_to, waiting FROM {_table} WHERE name = @name",
                ("name", name)
            )
            .ConfigureAwait(false);
        return stored.Find(progress => progress.Cursor == cursor) ?? new FeedProgress(cursor, []);
    }

    /// <summary>
    /// Saves the progress. If no room is waiting, the cursor alone describes it, and nothing is written.
    /// </summary>
    public Task SaveAsync(StoreSession db, string name, FeedProgress progress) =>
        progress.Waiting.Count == 0
            ? Task.CompletedTask
            : db.RunAsync(
                $"""
                INSERT INTO {_table}(name, read_to, waiting) VALUES(@name, @readTo, @waiting)
                ON CONFLICT (name) DO UPDATE SET read_to = excluded.read_to, waiting = excluded.waiting
                """,
                ("name", name),
                ("readTo", progress.ReadTo),
                ("waiting", FeedReader.ListOf(progress.Waiting))
            );

    private static long Parse(string position) => long.Parse(position, CultureInfo.InvariantCulture);
}
