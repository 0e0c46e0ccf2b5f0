using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>
/// Identifies the database that a backup was made from, so that a database and its copies each count and prune only
/// their own backups.
/// </summary>
/// <remarks>
/// The database's location is not enough, because a restore on another machine often has the same path. Each restore
/// therefore also stores a new random id in the restored database, and that id is part of the origin.
/// </remarks>
internal static class BackupOrigin
{
    private const string Table = "ac_restored";

    public static IEnumerable<string> Statements(StoreAddress store) =>
        // "id" is the random id of the last restore. "one" restricts the table to a single row.
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(Table)}(one INTEGER PRIMARY KEY CHECK (one = 1), id TEXT NOT NULL)",
        ];

    /// <summary>
    /// Returns the database's origin: its <see cref="ServedIdentity"/>, followed by the id of its last restore, if any.
    /// </summary>
    public static async Task<string> ReadAsync(BulkConnection source)
    {
        var store = source.Address;
        var identity = (await ServedIdentity.ReadAsync(source.Db, store).ConfigureAwait(false)).Identity;
        if (!await Migrations.ExistsAsync(source.Db, store, Table).ConfigureAwait(false))
            return identity;
        return
            await source.Db.ScalarAsync($"SELECT id FROM {store.Table(Table)}").ConfigureAwait(false)
                is string restoreId
            ? $"{identity}#{restoreId}"
            : identity;
    }

    /// <summary>
    /// Stores a new restore id. It creates the table first, because a backup may lack it.
    /// </summary>
    public static Task RenewAsync(BulkConnection target) =>
        target.Db.RunAllAsync([
            new(Statements(target.Address).Single()),
            new(
                $"""
                INSERT INTO {target.Address.Table(Table)}(one, id) VALUES(1, @id)
                ON CONFLICT (one) DO UPDATE SET id = excluded.id
                """,
                ("id", $"{Guid.NewGuid():n}")
            ),
        ]);
}
