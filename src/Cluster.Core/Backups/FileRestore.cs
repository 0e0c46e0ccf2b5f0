using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>The part of a restore that concerns the files outside the database. Calls throw <see cref="HostException"/>.</summary>
/// <param name="backup">Each of its files is verified when it is needed.</param>
/// <param name="contents">Of the restored database.</param>
/// <param name="adopts">
/// The original cluster is retired: the restored one takes its objects over where they are, and gets only the missing ones from the
/// backup. Otherwise it gets a copy of each file, in the store that takes new files.
/// </param>
internal sealed class FileRestore(Backup backup, FileContents contents, bool adopts)
{
    private readonly FileTables _tables = contents.Tables;
    private Func<Task> _mark = () => Task.CompletedTask;

    /// <summary>Files that are still read from the original's stores.</summary>
    public long Borrowed { get; private set; }

    public bool HasFilesInDatabase { get; private set; } =
        backup.Manifest.Rows.GetValueOrDefault(FileTables.PiecesName) > 0;

    /// <summary>Why a store fails of which this restore needs nothing; else null.</summary>
    public string? UnneededStoreFault { get; private set; }

    /// <summary>Why the former database may not be retired in a store.</summary>
    public List<string> NotInherited { get; } = [];

    /// <summary>A store that it was given has failed, so the former database is not retired there.</summary>
    public bool HasInheritanceFailed { get; private set; }

    /// <summary>The application's stores whose files were copied to <see cref="Target"/>.</summary>
    public List<string> Unlisted { get; private set; } = [];

    /// <summary>Where the copies go; null if none are made.</summary>
    public IFileStore? Target => adopts || backup.Manifest.Files is null ? null : contents.Stores.Preferred;

    /// <summary>Checks that the store is free and takes writes, before the database is written.</summary>
    /// <param name="hasTables">An earlier run has restored the tables, and perhaps some files.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="BackupException">The store has another cluster's files, or is not the one of the earlier run.</exception>
    public async Task PrepareAsync(bool hasTables, CancellationToken cancel)
    {
        if (!adopts && !hasTables && backup.Manifest.Format < Manifest.WithFileStores)
            await ExpectUnusedAsync(cancel).ConfigureAwait(false);
        if (
            !adopts
            && hasTables
            && backup.Manifest.Format >= Manifest.WithFileStores
            && !await contents.Owners.HasForeignAsync().ConfigureAwait(false)
        )
            throw new BackupException("An earlier run has adopted the file stores. Add --adopt again.");
        if (Target is null)
            return;
        var isBegun = hasTables && await ExpectSameStoreAsync(Target).ConfigureAwait(false);
        if (Target is not GuardedFileStore target)
            return;
        var isInUse = hasTables
            ? await contents.Strays.HasForeignAsync(target, cancel).ConfigureAwait(false)
            : await HasFilesAsync(target, cancel).ConfigureAwait(false);
        if (isInUse)
            throw InUse(target);
        if (!isBegun)
            _mark = await target.BeginMarkingAsync().ConfigureAwait(false);
    }

    /// <summary>Counts the files that neither the backup nor an adopted store has as skipped.</summary>
    public async Task RunAsync(FileTally tally, CancellationToken cancel)
    {
        var hasTables = backup.Manifest.Rows.ContainsKey(FileTables.OwnersName);
        if (backup.Manifest.Format < Manifest.WithFileStores && !(adopts && hasTables))
            return;
        if (adopts)
        {
            await ExpectOriginalStoresAsync().ConfigureAwait(false);
            await contents.Owners.AdoptAllAsync().ConfigureAwait(false);
            (var faults, HasInheritanceFailed) = await contents.Stores.InheritAsync().ConfigureAwait(false);
            NotInherited.AddRange(faults);
            NotInherited.AddRange(
                (await contents.Places.DoubtsAsync().ConfigureAwait(false)).Select(doubt => doubt.AfterAdoption)
            );
            await new FilePutBack(contents, [backup], tally) { IsRestore = true }
                .RunAsync(cancel)
                .ConfigureAwait(false);
        }
        else if (Target is { } target)
        {
            await _mark().ConfigureAwait(false);
            await contents.Places.RecordAsync(target.Name).ConfigureAwait(false);
            await CopyAsync(target, tally, cancel).ConfigureAwait(false);
            await DetachFromOriginalAsync(target, tally, cancel).ConfigureAwait(false);
            if (tally.Skipped > 0 && target is GuardedFileStore)
                await contents.Places.RecordLeftFilesAsync().ConfigureAwait(false);
        }

        await contents.Owners.UnsealAsync().ConfigureAwait(false);
        var use = await new FileInventory(contents).UseAsync().ConfigureAwait(false);
        Borrowed = use.Sum(store => store.Borrowed);
        UnneededStoreFault ??= use.Where(store => store.Files == 0)
            .Select(store => contents.Stores.FaultOf(store.Store))
            .FirstOrDefault(fault => fault is not null);
        HasFilesInDatabase &= use.Exists(store => store is { Store: DatabaseFileStore.Called, Files: > 0 });
    }

    private static ValueTask<bool> HasFilesAsync(GuardedFileStore store, CancellationToken cancel) =>
        store.KeysAsync(cancel).AnyAsync(cancel);

    private static BackupException InUse(GuardedFileStore store) =>
        new(
            $"The file store '{store.Name}' already has files, which no deletion or erasure would reach after this restore. Give an "
                + "empty folder or prefix. Or, if the backup was made from this very store and its cluster is retired, add --adopt."
        );

    /// <summary>For a backup from before the first object. The store may have those that were uploaded afterwards.</summary>
    private async Task ExpectUnusedAsync(CancellationToken cancel)
    {
        try
        {
            if (
                contents.Stores.Preferred is GuardedFileStore store
                && await HasFilesAsync(store, cancel).ConfigureAwait(false)
            )
                throw InUse(store);
        }
        catch (HostException cause)
        {
            UnneededStoreFault = cause.Message;
        }
    }

    /// <summary>Whether an earlier run has written objects. In another place, nothing would ever delete them.</summary>
    private async Task<bool> ExpectSameStoreAsync(IFileStore target)
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        var written = await _tables
            .ReadAsync(
                $"SELECT DISTINCT o.store FROM {_tables.Objects} o WHERE {isOwn} AND o.store <> '{DatabaseFileStore.Called}'",
                row => row.GetString(0),
                values
            )
            .ConfigureAwait(false);
        foreach (var store in written)
        {
            if (store == target.Name && await ((GuardedFileStore)target).HasMarkerAsync().ConfigureAwait(false))
                continue;
            throw new BackupException(
                $"An earlier run has written files to a store '{store}' that this one does not have. Give the same --files again. "
                    + "To start over elsewhere, delete those files and the unfinished database."
            );
        }

        return written.Count > 0;
    }

    private async Task ExpectOriginalStoresAsync()
    {
        var use = await new FileInventory(contents).UseAsync().ConfigureAwait(false);
        foreach (
            var name in use.Where(used => used.Files > 0 && used.Store != DatabaseFileStore.Called)
                .Select(used => used.Store)
        )
        {
            if (contents.Stores.IsOutOfReach(name))
                throw new BackupException($"{contents.Stores.FaultOf(name)} Restore without --adopt.");
            if (
                contents.Stores.FaultOf(name) is null
                && await ((GuardedFileStore)contents.Stores.Named(name)).HasMarkerAsync().ConfigureAwait(false)
            )
            {
                continue;
            }

            throw new BackupException(
                $"The file store '{name}' is not given, not mounted, or not the one that the backup was made from. Give that one. "
                    + (
                        backup.Manifest.Files is null
                            ? "The backup has no files. If they were moved since, restore without --adopt, start a node, and then run "
                                + "files forget and put-back."
                            : "If it is gone, give an empty folder or prefix, or none, without --adopt."
                    )
            );
        }
    }

    private async Task CopyAsync(IFileStore target, FileTally tally, CancellationToken cancel)
    {
        var copies = new BackupFiles(backup.Folder);
        var inventory = new FileInventory(contents);
        var use = await inventory.UseAsync().ConfigureAwait(false);
        tally.Begin("restoring files", use.Sum(store => store.Borrowed));

        // What an earlier run has written may have been lost since.
        var written = await inventory.OwnAsync().ConfigureAwait(false);
        var spoilt = written.Where(
            async (file, stop) => await contents.CompareAsync(file, stop).ConfigureAwait(false) is not null
        );
        await foreach (
            var file in spoilt
                .Concat(await inventory.BorrowedAsync().ConfigureAwait(false))
                .WithCancellation(cancel)
                .ConfigureAwait(false)
        )
        {
            cancel.ThrowIfCancellationRequested();
            if (await copies.ProblemOfAsync(file, cancel).ConfigureAwait(false) is { } problem)
            {
                if (!backup.IsThere)
                    throw new BackupException($"{backup.Folder} has vanished. Mount its share again.");
                var spares = new SpareCopies(contents)
                {
                    HashOf = lost => lost.HasHash ? lost.Sha256 : copies.HashFor(lost),
                };
                if (
                    await spares.FindFormerAsync(file, cancel).ConfigureAwait(false) is { } former
                    && await spares.TryPutBackAsync(former, target, cancel).ConfigureAwait(false)
                )
                {
                    await CountAsync(file).ConfigureAwait(false);
                }
                else if (!file.IsGivenUp || copies.HashFor(file) is not null)
                {
                    tally.Skip(problem);
                }

                continue;
            }

            await using var content = File.OpenRead(copies.PathOf(file.Id));
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await CountAsync(file).ConfigureAwait(false);
        }

        Task CountAsync(StoredFile file)
        {
            tally.Count(file.Bytes);
            return FileGiveUp.UndoAsync(_tables, file);
        }
    }

    /// <summary>
    /// Forgets the original's objects that no file needs. So it does with those of the skipped files, unless this restore still has
    /// their store: such a file is lost, not borrowed. Those in the application's stores stay as former copies: nothing lists them.
    /// </summary>
    private async Task DetachFromOriginalAsync(IFileStore target, FileTally tally, CancellationToken cancel)
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        if (tally.Skipped == 0)
        {
            // An earlier run may have done this, and ended before it could say which files it had skipped.
            await foreach (
                var file in new FileInventory(contents)
                    .WithoutContentAsync()
                    .WithCancellation(cancel)
                    .ConfigureAwait(false)
            )
            {
                if (!file.IsGivenUp)
                    tally.Skip($"The backup lacks the file {file.Id}.");
            }
        }

        var sql = _tables.Store.Sql;
        var originals = contents.Stores.Others.Where(store => store != target).Select(store => store.Name).ToList();
        Unlisted = await ApplicationStoresAsync().ConfigureAwait(false);
        var isUnlisted = $"({sql.Among("o.store", "unlisted")})";
        (string, object)[] ofUnlisted = [.. values, ("unlisted", sql.List(Unlisted))];
        await _tables
            .WriteAsync([
                new(
                    $"UPDATE {_tables.Objects} AS o SET state = {ObjectState.Replaced} WHERE NOT {isOwn} AND {isUnlisted}",
                    ofUnlisted
                ),
                new(
                    $"""
                    DELETE FROM {_tables.Objects} AS o
                    WHERE NOT {isOwn} AND NOT ({sql.Among(
                        "o.store",
                        "stores"
                    )} AND {_tables.IsNeeded}) AND NOT {isUnlisted}
                    """,
                    [.. ofUnlisted, ("stores", sql.List(originals))]
                ),
            ])
            .ConfigureAwait(false);
    }

    private async Task<List<string>> ApplicationStoresAsync() =>
        (
            await _tables
                .ReadAsync($"SELECT DISTINCT store FROM {_tables.Objects}", row => row.GetString(0))
                .ConfigureAwait(false)
        ).FindAll(FileStores.IsOfApplication);
}
