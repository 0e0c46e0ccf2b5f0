using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Tells a database's backups from those of its copies, so that each counts and prunes only its own.</summary>
/// <remarks>
/// The database's place is not enough: a restore on another machine often has the same path. So each restore also stores a new id.
/// </remarks>
internal static class BackupOrigin
{
    private const string Table = "ac_restored";

    public static IEnumerable<string> Statements(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(Table)}(one INTEGER PRIMARY KEY CHECK (one = 1), id TEXT NOT NULL)"];

    public static async Task<string> OfAsync(WholeStore source)
    {
        var store = source.Address;
        var place = (await ServedPlace.ReadAsync(source.Db, store).ConfigureAwait(false)).Identity;
        if (!await Migrations.ExistsAsync(source.Db, store, Table).ConfigureAwait(false))
            return place;
        return await source.Db.AskAsync($"SELECT id FROM {store.Table(Table)}").ConfigureAwait(false) is string restore
            ? $"{place}#{restore}"
            : place;
    }

    /// <summary>Run by a restore. The backup of an older release lacks the table.</summary>
    public static Task RenewAsync(WholeStore target) =>
        target.Db.RunAllAsync([
            new(Statements(target.Address).Single()),
            new(
                $"INSERT INTO {target.Address.Table(Table)} VALUES(1, @id) ON CONFLICT (one) DO UPDATE SET id = excluded.id",
                ("id", $"{Guid.NewGuid():n}")
            ),
        ]);
}
