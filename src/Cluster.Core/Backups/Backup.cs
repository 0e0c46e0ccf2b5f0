using System.Diagnostics;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>A folder with a copy of the store as it was at one moment, and its <see cref="Backups.Manifest"/>.</summary>
internal sealed record Backup(string Folder, Manifest Manifest)
{
    /// <summary>Of one that has just been made: see <see cref="PostgresScope.OtherSchemasAsync"/>.</summary>
    public string? OtherSchemas { get; init; }

    /// <summary>Of one that has just been made: see <see cref="PostgresScope.IsStaleAsync"/>.</summary>
    public bool IsStale { get; init; }

    public bool IsPostgres => Manifest.Schema.Length > 0;

    public string Copy => Manifest.CopyIn(Folder, Manifest.Schema);

    /// <summary>False once it has been deleted, or its share has dropped out.</summary>
    public bool IsThere => File.Exists(ManifestFile);

    private string ManifestFile => Path.Combine(Folder, Manifest.Name);

    /// <inheritdoc cref="Manifest.In" />
    public static Backup At(string folder) => new(folder, Manifest.In(folder));

    /// <summary>Makes one while nodes run. Once it is whole, verified and on the disk, it is called by the time of its snapshot.</summary>
    /// <remarks>
    /// Without <paramref name="files"/> it leaves out the files that are outside the database. Those that cannot be read are skipped,
    /// and named in <paramref name="tally"/>.
    /// </remarks>
    /// <exception cref="BackupException">No backup was made.</exception>
    public static async Task<Backup> MakeAsync(
        StoreAddress store, BackupShelf shelf, DateTimeOffset now, CancellationToken cancel, FileContents? files = null,
        FileTally? tally = null)
    {
        var sinceNow = Stopwatch.StartNew();
        tally ??= new FileTally();
        using var source = await WholeStore.OpenAsync(store).ConfigureAwait(false);
        var tables = await source.TablesAsync().ConfigureAwait(false);
        if (tables.Contains(StorePreparation.HalfRestored)) throw new BackupException(StorePreparation.NotRestored(store));
        if (!tables.Contains(FileTables.ObjectsName)) files = null;
        if (!tables.Contains("ac_store"))
            throw new BackupException($"No node of this engine has used {StoreLocation.Describe(store)}. Specify the cluster's database.");
        var id = await source.TextAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false);
        var origin = await BackupOrigin.OfAsync(source).ConfigureAwait(false);
        var method = BackupMethod.For(store.IsPostgres);
        var server = await method.CheckServerAsync(source, cancel).ConfigureAwait(false);
        using var unfinished = shelf.Begin(now);
        var begun = unfinished.Folder;
        try
        {
            var copy = Manifest.CopyIn(begun, store.Schema);
            var copies = new BackupFiles(begun) { Known = new FileHashes(shelf.All) };
            using var inside = tables.Contains(FileTables.ObjectsName) ? new FileContents(store) : null;
            var broken = new FileTally();
            if (files is not null) await copies.CopyAsync(files, tally, cancel).ConfigureAwait(false);
            tally.Begin("copying the database");
            var sound = inside is null ? [] : await DatabaseFileList.FindAsync(inside, copies.Known, broken, cancel).ConfigureAwait(false);
            var isStale = await PostgresScope.IsStaleAsync(source).ConfigureAwait(false);
            var otherSchemas = await PostgresScope.OtherSchemasAsync(source).ConfigureAwait(false);
            if (files is not null) await copies.DropDeletedAsync(files, cancel).ConfigureAwait(false);
            var hadNoneOutside = await HasNoneOutsideAsync(inside, cancel).ConfigureAwait(false);
            var madeAt = now + sinceNow.Elapsed; // The files may have taken hours.
            var rows = await method.CopyAsync(source, copy, cancel).ConfigureAwait(false);
            var listHash = inside is null ? null : await DatabaseFileList.WriteAsync(begun, inside, sound, cancel).ConfigureAwait(false);
            if (files is not null) await copies.CopyAsync(files, tally, cancel).ConfigureAwait(false);
            var format = rows.GetValueOrDefault(FileTables.ObjectsName) > 0 ? Manifest.WithFileStores : Manifest.First;
            var manifest = new Manifest(
                format, id, store.Schema, madeAt, Manifest.HashOf(copy), rows, origin, server, copies.SummaryOf(tally));
            var hasNoneOutside = format > Manifest.First && hadNoneOutside
                && await HasNoneOutsideAsync(inside, cancel).ConfigureAwait(false);
            var backup = new Backup(
                begun, manifest with { BrokenFiles = broken.Skipped, DatabaseFilesSha256 = listHash, HasNoneOutside = hasNoneOutside });
            tally.AddSkipped(broken);
            tally.Begin("verifying the backup");
            await backup.VerifyAsync(cancel).ConfigureAwait(false);
            backup.Manifest.Write(begun);
            return backup with { Folder = unfinished.Finish(shelf.PathOf(madeAt)), IsStale = isStale, OtherSchemas = otherSchemas };
        }
        catch
        {
            unfinished.Dispose();
            BackupShelf.TryDelete(begun); // If it stays, a later backup deletes or names it.
            throw;
        }
    }

    /// <summary>Compares the hash, and has the database read all of it.</summary>
    /// <exception cref="BackupException">What is wrong.</exception>
    public async Task VerifyAsync(CancellationToken cancel)
    {
        await VerifyDatabaseAsync(cancel).ConfigureAwait(false);
        if (Manifest.Files is { } files) await new BackupFiles(Folder).VerifyAsync(files, cancel).ConfigureAwait(false);
        if (await DatabaseFileList.DamageOfAsync(this, cancel).ConfigureAwait(false) is { } damage)
            throw new BackupException($"{damage} The backup can still be restored.");
    }

    /// <summary>The same without the files, for a restore, which one damaged file must not stop.</summary>
    /// <exception cref="BackupException">What is wrong.</exception>
    public async Task VerifyDatabaseAsync(CancellationToken cancel)
    {
        if (!File.Exists(Copy)) throw new BackupException($"{Copy} is missing. Take another backup.");
        if (!Manifest.HashOf(Copy).Equals(Manifest.Sha256, StringComparison.OrdinalIgnoreCase)) throw new BackupException($"{Copy} has changed since it was made. Take another backup.");
        await BackupMethod.For(IsPostgres).VerifyAsync(this, cancel).ConfigureAwait(false);
    }

    /// <summary>Keeps it from being pruned, by a shared lock on its manifest.</summary>
    public IDisposable Hold() => File.OpenHandle(ManifestFile, share: FileShare.Read);

    public bool IsHeld()
    {
        try
        {
            File.OpenHandle(ManifestFile, share: FileShare.None).Dispose();
            return false;
        }
        catch (IOException) when (IsThere)
        {
            return true;
        }
    }

    private static async Task<bool> HasNoneOutsideAsync(FileContents? contents, CancellationToken cancel) =>
        contents is null || !await new FileInventory(contents).OutsideDatabaseAsync().AnyAsync(cancel).ConfigureAwait(false);
}
