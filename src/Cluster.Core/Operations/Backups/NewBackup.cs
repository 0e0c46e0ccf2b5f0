using System.Diagnostics;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Makes one backup while the nodes are running.</summary>
internal sealed class NewBackup(StoreAddress store, BackupDirectory directory)
{
    /// <summary>
    /// Reads the uploaded files for the backup. If it is null, the backup leaves out the files that are stored outside
    /// the database.
    /// </summary>
    public FileContents? Files { get; init; }

    /// <summary>Receives the progress, and the files that are skipped because they cannot be read.</summary>
    public FileProgress Progress { get; init; } = new();

    /// <summary>
    /// Makes the backup. Its folder gets its final name, the time of the snapshot, only once the backup is complete,
    /// verified and flushed to disk.
    /// </summary>
    /// <exception cref="BackupException">No backup was made.</exception>
    public async Task<Backup> MakeAsync(DateTimeOffset now, CancellationToken cancel)
    {
        var sinceNow = Stopwatch.StartNew();
        if (store.File is { } file && !File.Exists(file))
            throw new BackupException($"{file} does not exist, or this user has no permission to access it.");
        using var source = await BulkConnection.OpenAsync(store).ConfigureAwait(false);
        var hasFileTables = (await EnsureClusterDatabaseAsync(source).ConfigureAwait(false)).Contains(
            FileTables.ObjectsName
        );
        var serverVersion = await BackupMethod
            .For(store.IsPostgres)
            .CheckServerAsync(source, cancel)
            .ConfigureAwait(false);
        using var unfinished = directory.Begin(now);
        try
        {
            using var databaseFiles = hasFileTables ? new FileContents(store) : null;
            var backup = await CopyAsync(
                    source,
                    databaseFiles,
                    unfinished.Folder,
                    serverVersion,
                    () => now + sinceNow.Elapsed,
                    cancel
                )
                .ConfigureAwait(false);
            Progress.Begin("verifying the backup");
            await backup.VerifyAsync(cancel).ConfigureAwait(false);
            backup.Manifest.Write(backup.Folder);
            return backup with { Folder = unfinished.Finish(directory.PathOf(backup.Manifest.MadeAt)) };
        }
        catch
        {
            unfinished.Dispose();
            BackupDirectory.TryDelete(unfinished.Folder); // If this fails, a later backup deletes or reports the folder.
            throw;
        }
    }

    private static async Task<bool> HasNoFilesOutsideDatabaseAsync(FileContents? contents, CancellationToken cancel) =>
        contents is null
        || !await new FileInventory(contents).OutsideDatabaseAsync().AnyAsync(cancel).ConfigureAwait(false);

    /// <summary>
    /// Checks that the database is a cluster's and not half restored, and returns the names of its tables.
    /// </summary>
    private async Task<IEnumerable<string>> EnsureClusterDatabaseAsync(BulkConnection source)
    {
        var tables = await source.TablesAsync().ConfigureAwait(false);
        if (tables.Contains(StorePreparation.RestoreMarkerTable))
            throw new BackupException(StorePreparation.DescribeIncompleteRestore(store));
        return tables.Contains("ac_store")
            ? tables
            : throw new BackupException(
                $"No node of this engine has used {StoreLocation.Describe(store)}. Specify the cluster's database."
            );
    }

    /// <summary>
    /// Copies the files, then takes the database snapshot, and then copies the files that were uploaded in the
    /// meantime.
    /// </summary>
    /// <param name="source">The database.</param>
    /// <param name="databaseFiles">
    /// Reads the files inside the database; null if the database has no tables for file stores.
    /// </param>
    /// <param name="folder">The folder of the unfinished backup.</param>
    /// <param name="serverVersion">The major version of PostgreSQL, or 0 for SQLite.</param>
    /// <param name="now">Returns the current time.</param>
    /// <param name="cancel">Stops the backup.</param>
    private async Task<Backup> CopyAsync(
        BulkConnection source,
        FileContents? databaseFiles,
        string folder,
        int serverVersion,
        Func<DateTimeOffset> now,
        CancellationToken cancel
    )
    {
        var id = await source.ReadTextAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false);
        var origin = await BackupOrigin.ReadAsync(source).ConfigureAwait(false);
        var files = databaseFiles is null ? null : Files;
        var copies = new BackupFiles(folder) { ExpectedHashes = new FileHashes(directory.All) };
        if (files is not null)
            await copies.CopyAsync(files, Progress, cancel).ConfigureAwait(false);

        Progress.Begin("copying the database");
        var broken = new FileProgress();
        var intact = databaseFiles is null
            ? []
            : await DatabaseFileList
                .FindAsync(databaseFiles, copies.ExpectedHashes, broken, cancel)
                .ConfigureAwait(false);
        var isStale = await PostgresScope.IsStaleAsync(source).ConfigureAwait(false);
        var otherSchemas = await PostgresScope.OtherSchemasAsync(source).ConfigureAwait(false);
        if (files is not null)
            await copies.DropDeletedAsync(files, cancel).ConfigureAwait(false);
        var hadNoneOutside = await HasNoFilesOutsideDatabaseAsync(databaseFiles, cancel).ConfigureAwait(false);
        var madeAt = now(); // Copying the files may have taken hours.
        var copy = Manifest.DatabaseCopyPath(folder, store.Schema);
        var rows = await BackupMethod.For(store.IsPostgres).CopyAsync(source, copy, cancel).ConfigureAwait(false);
        var extensions = await PostgresExtension.FindAsync(source).ConfigureAwait(false);
        var lostEvents =
            rows.ContainsKey(JournalSchema.Journal) && rows.ContainsKey(JournalSchema.Snapshots)
                ? await JournalGaps.LostEventsAsync(source.Db, store).ConfigureAwait(false)
                : 0;

        var listHash = databaseFiles is null
            ? null
            : await DatabaseFileList.WriteAsync(folder, databaseFiles, intact, cancel).ConfigureAwait(false);
        if (files is not null)
            await copies.CopyAsync(files, Progress, cancel).ConfigureAwait(false);
        var format =
            rows.GetValueOrDefault(FileTables.ObjectsName) > 0 ? Manifest.FileStoresFormat : Manifest.FirstFormat;
        var manifest = new Manifest(
            format,
            id,
            store.Schema,
            madeAt,
            Manifest.HashOf(copy),
            rows,
            origin,
            serverVersion,
            copies.SummaryOf(Progress)
        )
        {
            BrokenFiles = broken.Skipped,
            LostEvents = lostEvents,
            IsStale = isStale,
            Extensions = extensions,
            DatabaseFilesSha256 = listHash,
            HasNoneOutside =
                format > Manifest.FirstFormat
                && hadNoneOutside
                && await HasNoFilesOutsideDatabaseAsync(databaseFiles, cancel).ConfigureAwait(false),
        };
        if (files is not null && Progress.Skipped > 0)
            (await files.Locations.FindMismatchesAsync().ConfigureAwait(false)).ForEach(mismatch =>
                Progress.Note(mismatch.Text)
            );
        Progress.AddSkipped(broken);
        return new Backup(folder, manifest) { OtherSchemas = otherSchemas };
    }
}
