using ActorCluster.Backups;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Restoring;

/// <summary>
/// The marker table that a database has until its restore is complete, including the files. No node of any release
/// starts on such a database. The table's row identifies the backup, so that a second run can continue the restore.
/// </summary>
/// <param name="Sha256">The hash of the backup's database copy.</param>
/// <param name="MadeAt">When the backup was made, as text for error messages.</param>
/// <param name="HasTables">Whether the tables are restored, so that only the files remain.</param>
internal sealed record RestoreMarker(string Sha256, string MadeAt, bool HasTables)
{
    private const string Table = StorePreparation.RestoreMarkerTable;

    public bool Matches(Backup backup) => Sha256 == backup.Manifest.Sha256;

    /// <summary>
    /// Reads the marker, or returns null if the database has none. For a marker table without a row, it returns a
    /// marker that matches no backup.
    /// </summary>
    public static async Task<RestoreMarker?> ReadAsync(BulkConnection target)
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

    /// <summary>
    /// Writes the marker, replacing an earlier one. Call it in a transaction, or on a file that no other process opens.
    /// </summary>
    public static Task WriteAsync(BulkConnection target, Backup backup, bool hasTables)
    {
        var table = target.Address.Table(Table);
        return target.Db.RunAllAsync([
            new($"DROP TABLE IF EXISTS {table}"),
            // "backup" is the SHA-256 of the backup's database copy.
            new($"CREATE TABLE {table}(backup TEXT PRIMARY KEY, made_at TEXT NOT NULL, has_tables INTEGER NOT NULL)"),
            new(
                $"INSERT INTO {table}(backup, made_at, has_tables) VALUES(@backup, @at, @tables)",
                ("backup", backup.Manifest.Sha256),
                ("at", $"{backup.Manifest.MadeAt:u}"),
                ("tables", hasTables ? 1 : 0)
            ),
        ]);
    }

    /// <summary>Drops the marker, which allows nodes to start on the database.</summary>
    public static async Task RemoveAsync(StoreAddress store)
    {
        using var target = await BulkConnection.OpenAsync(store, writes: true).ConfigureAwait(false);
        await target.Db.RunAsync($"DROP TABLE {store.Table(Table)}").ConfigureAwait(false);
    }

    /// <summary>Returns the error for an attempt to restore a different backup into this unfinished database.</summary>
    /// <param name="store">The database that has this marker.</param>
    /// <param name="removalAdvice">The instruction for removing that database.</param>
    public BackupException OtherBackupError(StoreAddress store, string removalAdvice) =>
        new(
            $"{StoreLocation.Describe(store)} holds an unfinished restore of the backup of {MadeAt}. "
                + $"Restore that backup again to finish it, or {removalAdvice}"
        );
}
