using ActorCluster.Backups;
using ActorCluster.Files;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Restoring;

/// <summary>Restores SQLite by copying the backup's database file.</summary>
internal sealed class SqliteRestore : RestoreMethod
{
    public override async Task<bool> HasTablesOfAsync(Backup backup, StoreAddress store)
    {
        var file = FileOf(store);
        if (await ReadMarkerAsync(store).ConfigureAwait(false) is { } marker)
            return marker.Matches(backup) ? true : throw marker.OtherBackupError(store, $"delete {file}*");
        if (SqliteMembershipTable.IsAnyLocked(store))
            throw Restore.ClusterRunningError(store);

        // The log files must not exist either, because SQLite would replay an old log into the restored database.
        if (Array.Find([file, $"{file}-wal", $"{file}-shm", $"{file}-journal"], Path.Exists) is { } existing)
            throw new BackupException(
                $"{existing} already exists and will not be overwritten. "
                    + $"Move {file}* elsewhere, or specify another file."
            );
        return false;
    }

    public override async Task<IReadOnlyList<string>> RestoreAsync(
        Backup backup,
        StoreAddress store,
        IReadOnlyList<Migration> schema,
        Action<string> warn,
        CancellationToken cancel
    )
    {
        var file = FileOf(store);
        var temporary = $"{file}.restoring";
        try
        {
            Disk.DeleteFile($"{temporary}-journal"); // A killed run may have left this journal.
            var ownerOnly = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows())
                ownerOnly.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            await File.Open(temporary, ownerOnly).DisposeAsync().ConfigureAwait(false);
            await using (var copy = File.OpenRead(backup.DatabaseCopyPath))
                await Disk.WriteAsync(temporary, copy, copy.Length, cancel).ConfigureAwait(false);
            using (var target = await BulkConnection.OpenFileAsync(temporary, writes: true).ConfigureAwait(false))
            {
                await using var transaction = await target.Db.BeginAsync().ConfigureAwait(false);
                await Restore.EndIncarnationsAsync(target).ConfigureAwait(false);
                await RestoreMarker.WriteAsync(target, backup, hasTables: true).ConfigureAwait(false);
                await transaction.CommitAsync().ConfigureAwait(false);
            }

            Disk.FlushFile(temporary);
            Disk.Rename(temporary, file);
            return [];
        }
        finally
        {
            if (File.Exists(temporary))
                Disk.DeleteFile(temporary);
        }
    }

    /// <summary>
    /// Returns the database's path with links resolved, because SQLite keeps its log beside a link's target.
    /// </summary>
    private static string FileOf(StoreAddress store) => StoreLocation.RealPathOf(SqliteEngine.PathOf(store));

    /// <summary>
    /// Reads the restore marker, or returns null if there is none. It also returns null for a file that is damaged or
    /// not a database. Damage is a common reason for a restore, and the caller then advises moving the file away.
    /// </summary>
    private static async Task<RestoreMarker?> ReadMarkerAsync(StoreAddress store)
    {
        var file = FileOf(store);
        if (!File.Exists(file))
            return null;
        try
        {
            // Only a writable connection can roll back what a killed run has left in the journal.
            using var target = await BulkConnection
                .OpenAsync(store, writes: File.Exists($"{file}-journal"))
                .ConfigureAwait(false);
            return await RestoreMarker.ReadAsync(target).ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreErrors.DamageIn(cause) is not null)
        {
            return null;
        }
    }
}
