using ActorCluster.Files;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Backups;

/// <summary>Backs up SQLite as a database file, and restores it by copying that file.</summary>
internal sealed class SqliteBackupMethod : BackupMethod
{
    /// <summary>The result code <c>SQLITE_FULL</c>: the disk is full.</summary>
    private const int SqliteFull = 13;

    public override Task<int> CheckServerAsync(BulkConnection source, CancellationToken cancel) => Task.FromResult(0);

    public override async Task<SortedDictionary<string, long>> CopyAsync(
        BulkConnection source,
        string file,
        CancellationToken cancel
    )
    {
        try
        {
            if (await SqliteCustomTables.FindAsync(source.Db).ConfigureAwait(false) is { Count: > 0 })
                await CopyPagesAsync(source, file).ConfigureAwait(false);
            else
                await source.Db.RunAsync("VACUUM INTO @file", ("file", file)).ConfigureAwait(false);
        }
        catch (SqliteException cause) when (cause.SqliteErrorCode == SqliteFull)
        {
            throw new BackupException(
                $"The disk of {file} is full. It needs room for one more backup than the number that is kept."
            );
        }

        using var copy = await BulkConnection.OpenFileAsync(file).ConfigureAwait(false);
        return await copy.CountRowsAsync().ConfigureAwait(false);
    }

    public override async Task VerifyAsync(Backup backup, CancellationToken cancel)
    {
        using var copy = await BulkConnection.OpenFileAsync(backup.DatabaseCopyPath).ConfigureAwait(false);
        if (await SqliteCustomTables.FindDamageAsync(copy.Db).ConfigureAwait(false) is ({ } damage, _))
            throw new BackupException($"{backup.DatabaseCopyPath} is damaged: {damage}");
        await copy.VerifyRowCountsAsync(backup.Manifest.Rows).ConfigureAwait(false);
    }

    public override async Task ReadPiecesAsync(
        Backup backup,
        IReadOnlySet<string> files,
        Action<FilePiece> found,
        CancellationToken cancel
    )
    {
        using var copy = await BulkConnection.OpenFileAsync(backup.DatabaseCopyPath).ConfigureAwait(false);
        foreach (var file in files)
        {
            await copy
                .Db.ReadAsync(
                    row =>
                    {
                        cancel.ThrowIfCancellationRequested();
                        found(new FilePiece(file, row.GetInt32(0), row.GetFieldValue<byte[]>(1)));
                        return true;
                    },
                    $"SELECT part, data FROM {FileTables.PiecesName} WHERE file = @file",
                    ("file", file)
                )
                .ConfigureAwait(false);
        }
    }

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

    /// <summary>Unlike <c>VACUUM</c>, this rebuilds no index, but it also copies the free pages.</summary>
    private static async Task CopyPagesAsync(BulkConnection source, string file)
    {
        await File.WriteAllBytesAsync(file, []).ConfigureAwait(false);
        using var copy = await BulkConnection.OpenFileAsync(file, writes: true).ConfigureAwait(false);
        ((SqliteConnection)source.Db.Connection).BackupDatabase((SqliteConnection)copy.Db.Connection);
        // The copy has taken over the source's WAL mode, in which each reader would leave files beside it.
        await copy.Db.RunAsync("PRAGMA journal_mode = DELETE").ConfigureAwait(false);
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
