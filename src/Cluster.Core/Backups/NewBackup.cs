using System.Diagnostics;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>Makes one backup while nodes run.</summary>
internal sealed class NewBackup(StoreAddress store, BackupShelf shelf)
{
    /// <summary>Null to leave out the files that are outside the database.</summary>
    public FileContents? Files { get; init; }

    /// <summary>Names the files that cannot be read, and are skipped.</summary>
    public FileTally Tally { get; init; } = new();

    /// <summary>Once it is whole, verified and on the disk, it is called by the time of its snapshot.</summary>
    /// <exception cref="BackupException">No backup was made.</exception>
    public async Task<Backup> MakeAsync(DateTimeOffset now, CancellationToken cancel)
    {
        var sinceNow = Stopwatch.StartNew();
        if (store.File is { } file && !File.Exists(file))
            throw new BackupException($"{file} does not exist, or this user may not see it.");
        using var source = await WholeStore.OpenAsync(store).ConfigureAwait(false);
        var hasFileTables = (await ExpectClusterAsync(source).ConfigureAwait(false)).Contains(FileTables.ObjectsName);
        var server = await BackupMethod.For(store.IsPostgres).CheckServerAsync(source, cancel).ConfigureAwait(false);
        using var unfinished = shelf.Begin(now);
        try
        {
            using var inside = hasFileTables ? new FileContents(store) : null;
            var backup = await CopyAsync(
                    source,
                    inside,
                    unfinished.Folder,
                    server,
                    () => now + sinceNow.Elapsed,
                    cancel
                )
                .ConfigureAwait(false);
            Tally.Begin("verifying the backup");
            await backup.VerifyAsync(cancel).ConfigureAwait(false);
            backup.Manifest.Write(backup.Folder);
            return backup with { Folder = unfinished.Finish(shelf.PathOf(backup.Manifest.MadeAt)) };
        }
        catch
        {
            unfinished.Dispose();
            BackupShelf.TryDelete(unfinished.Folder); // If it stays, a later backup deletes or names it.
            throw;
        }
    }

    private static async Task<bool> HasNoneOutsideAsync(FileContents? contents, CancellationToken cancel) =>
        contents is null
        || !await new FileInventory(contents).OutsideDatabaseAsync().AnyAsync(cancel).ConfigureAwait(false);

    /// <summary>Returns its tables.</summary>
    private async Task<IEnumerable<string>> ExpectClusterAsync(WholeStore source)
    {
        var tables = await source.TablesAsync().ConfigureAwait(false);
        if (tables.Contains(StorePreparation.HalfRestored))
            throw new BackupException(StorePreparation.NotRestored(store));
        return tables.Contains("ac_store")
            ? tables
            : throw new BackupException(
                $"No node of this engine has used {StoreLocation.Describe(store)}. Specify the cluster's database."
            );
    }

    /// <summary>The files are copied before the snapshot, and those that came meanwhile after it.</summary>
    private async Task<Backup> CopyAsync(
        WholeStore source,
        FileContents? inside,
        string folder,
        int server,
        Func<DateTimeOffset> now,
        CancellationToken cancel
    )
    {
        var id = await source.TextAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false);
        var origin = await BackupOrigin.OfAsync(source).ConfigureAwait(false);
        var files = inside is null ? null : Files;
        var copies = new BackupFiles(folder) { Known = new FileHashes(shelf.All) };
        if (files is not null)
            await copies.CopyAsync(files, Tally, cancel).ConfigureAwait(false);

        Tally.Begin("copying the database");
        var broken = new FileTally();
        var sound = inside is null
            ? []
            : await DatabaseFileList.FindAsync(inside, copies.Known, broken, cancel).ConfigureAwait(false);
        var isStale = await PostgresScope.IsStaleAsync(source).ConfigureAwait(false);
        var otherSchemas = await PostgresScope.OtherSchemasAsync(source).ConfigureAwait(false);
        if (files is not null)
            await copies.DropDeletedAsync(files, cancel).ConfigureAwait(false);
        var hadNoneOutside = await HasNoneOutsideAsync(inside, cancel).ConfigureAwait(false);
        var madeAt = now(); // The files may have taken hours.
        var copy = Manifest.CopyIn(folder, store.Schema);
        var rows = await BackupMethod.For(store.IsPostgres).CopyAsync(source, copy, cancel).ConfigureAwait(false);
        var lostEvents =
            rows.ContainsKey(JournalSchema.Journal) && rows.ContainsKey(JournalSchema.Snapshots)
                ? await JournalGaps.LostEventsAsync(source.Db, store).ConfigureAwait(false)
                : 0;

        var listHash = inside is null
            ? null
            : await DatabaseFileList.WriteAsync(folder, inside, sound, cancel).ConfigureAwait(false);
        if (files is not null)
            await copies.CopyAsync(files, Tally, cancel).ConfigureAwait(false);
        var format = rows.GetValueOrDefault(FileTables.ObjectsName) > 0 ? Manifest.WithFileStores : Manifest.First;
        var manifest = new Manifest(
            format,
            id,
            store.Schema,
            madeAt,
            Manifest.HashOf(copy),
            rows,
            origin,
            server,
            copies.SummaryOf(Tally)
        )
        {
            BrokenFiles = broken.Skipped,
            LostEvents = lostEvents,
            IsStale = isStale,
            DatabaseFilesSha256 = listHash,
            HasNoneOutside =
                format > Manifest.First
                && hadNoneOutside
                && await HasNoneOutsideAsync(inside, cancel).ConfigureAwait(false),
        };
        if (files is not null && Tally.Skipped > 0)
            (await files.Places.DoubtsAsync().ConfigureAwait(false)).ForEach(doubt => Tally.Note(doubt.Text));
        Tally.AddSkipped(broken);
        return new Backup(folder, manifest) { OtherSchemas = otherSchemas };
    }
}
