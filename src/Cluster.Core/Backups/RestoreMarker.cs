using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>
/// The table that a database has until its restore is whole, files included. No node of any release starts on such a database. Its
/// row says which backup is being restored, so that a second run can go on.
/// </summary>
/// <param name="Sha256">Of the backup's copy of the database.</param>
/// <param name="MadeAt">When the backup was made, for people.</param>
/// <param name="HasTables">The tables are restored, and only files are left to do.</param>
internal sealed record RestoreMarker(string Sha256, string MadeAt, bool HasTables)
{
    private const string Table = StorePreparation.HalfRestored;

    public bool IsOf(Backup backup) => Sha256 == backup.Manifest.Sha256;

    /// <summary>Null if the database has none. That of 0.3.0 has no row, and is of no backup.</summary>
    public static async Task<RestoreMarker?> ReadAsync(WholeStore target)
    {
        if (!await Migrations.ExistsAsync(target.Db, target.Address, Table).ConfigureAwait(false))
            return null;
        var rows = await target
            .Db.ReadAsync(
                row => new RestoreMarker(row.GetString(0), row.GetString(1), row.GetInt32(2) == 1),
                $"SELECT * FROM {target.Address.Table(Table)}"
            )
            .ConfigureAwait(false);
        return rows.FirstOrDefault() ?? new RestoreMarker("", "an unknown time", HasTables: false);
    }

    /// <summary>Replaces an earlier one. Call it in a transaction, or on a file that nobody else opens.</summary>
    public static Task WriteAsync(WholeStore target, Backup backup, bool hasTables)
    {
        var table = target.Address.Table(Table);
        return target.Db.RunAllAsync([
            new($"DROP TABLE IF EXISTS {table}"),
            new($"CREATE TABLE {table}(backup TEXT PRIMARY KEY, made_at TEXT NOT NULL, has_tables INTEGER NOT NULL)"),
            new(
                $"INSERT INTO {table} VALUES(@backup, @at, @tables)",
                ("backup", backup.Manifest.Sha256),
                ("at", $"{backup.Manifest.MadeAt:u}"),
                ("tables", hasTables ? 1 : 0)
            ),
        ]);
    }

    /// <summary>From here on, nodes start on the database.</summary>
    public static async Task RemoveAsync(StoreAddress store)
    {
        using var target = await WholeStore.OpenAsync(store, writes: true).ConfigureAwait(false);
        await target.Db.RunAsync($"DROP TABLE {store.Table(Table)}").ConfigureAwait(false);
    }

    /// <param name="store">Has this marker.</param>
    /// <param name="wayOut">How to remove that database.</param>
    public BackupException OfAnother(StoreAddress store, string wayOut) =>
        new(
            $"{StoreLocation.Describe(store)} holds an unfinished restore of the backup of {MadeAt}. Restore that one again, or {wayOut}"
        );
}
