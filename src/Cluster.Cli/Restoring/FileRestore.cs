using ActorCluster.Backups;
using ActorCluster.Cli.Files;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Restoring;

/// <summary>
/// Performs the part of a restore that concerns the files outside the database. Calls throw
/// <see cref="CallFailedException"/>.
/// </summary>
/// <param name="backup">The backup. Each of its files is verified when it is needed.</param>
/// <param name="contents">The file contents of the restored database.</param>
/// <param name="adopts">
/// True if the original cluster has been shut down for good (<c>--adopt</c>). The restored cluster then takes over the
/// original's objects where they are, and gets only the missing ones from the backup. This <i>retires</i> the original
/// database: it may no longer change those file stores; see <see cref="StoreAdoption"/>. If false, each file is copied
/// to the store for new files.
/// </param>
internal sealed class FileRestore(Backup backup, FileContents contents, bool adopts)
{
    private readonly FileTables _tables = contents.Tables;

    /// <summary>
    /// Records in the restored database the <see cref="StoreMarker"/> that <see cref="PrepareAsync"/> has written to
    /// the target store. It is deferred because the database does not exist yet at that point.
    /// </summary>
    private Func<Task> _recordMarker = () => Task.CompletedTask;

    /// <summary>The number of files that are still read from the original cluster's stores.</summary>
    public long Borrowed { get; private set; }

    /// <summary>Whether the restored database itself holds the content of some files.</summary>
    public bool HasFilesInDatabase { get; private set; } =
        backup.Manifest.Rows.GetValueOrDefault(FileTables.PiecesName) > 0;

    /// <summary>The error of a store that this restore does not need, or null.</summary>
    public string? UnneededStoreError { get; private set; }

    /// <summary>The reasons why the original database may not have been retired in some stores.</summary>
    public List<string> AdoptionWarnings { get; } = [];

    /// <summary>Whether a configured store failed, so that the original database is not retired there.</summary>
    public bool HasAdoptionFailed { get; private set; }

    /// <summary>The names of the application's own stores whose files were copied to <see cref="Target"/>.</summary>
    public List<string> CopiedApplicationStores { get; private set; } = [];

    /// <summary>The store that receives the copies, or null if no copies are made.</summary>
    public IFileStore? Target => adopts || backup.Manifest.Files is null ? null : contents.Stores.Preferred;

    /// <summary>
    /// Checks that the target store is unused and accepts writes. Call it before the database is written.
    /// </summary>
    /// <param name="hasTables">Whether an earlier run has restored the tables, and perhaps some files.</param>
    /// <param name="cancel">Cancels the checks.</param>
    /// <exception cref="BackupException">
    /// The store has another cluster's files, or is not the one of the earlier run.
    /// </exception>
    public async Task PrepareAsync(bool hasTables, CancellationToken cancel)
    {
        if (!adopts && !hasTables && backup.Manifest.Format < Manifest.FileStoresFormat)
            await EnsureUnusedAsync(cancel).ConfigureAwait(false);
        if (
            !adopts
            && hasTables
            && backup.Manifest.Format >= Manifest.FileStoresFormat
            && !await contents.Owners.HasForeignAsync().ConfigureAwait(false)
        )
            throw new BackupException("An earlier run has adopted the file stores. Add --adopt again.");
        if (Target is null)
            return;
        var isBegun = hasTables && await EnsureSameStoreAsync(Target).ConfigureAwait(false);
        if (Target is not GuardedFileStore target)
            return;
        var isInUse = hasTables
            ? await contents.Strays.HasForeignAsync(target, cancel).ConfigureAwait(false)
            : await HasFilesAsync(target, cancel).ConfigureAwait(false);
        if (isInUse)
            throw InUseError(target);
        if (!isBegun)
            _recordMarker = await target.BeginMarkingAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Restores or adopts the files. A file that is neither in the backup nor in an adopted store is counted as
    /// skipped.
    /// </summary>
    public async Task RunAsync(FileProgress progress, CancellationToken cancel)
    {
        var hasTables = backup.Manifest.Rows.ContainsKey(FileTables.OwnersName);
        if (backup.Manifest.Format < Manifest.FileStoresFormat && !(adopts && hasTables))
            return;
        if (adopts)
        {
            await EnsureOriginalStoresAsync().ConfigureAwait(false);
            var (errors, hasFailed) = await StoreOwnership.AdoptAsync(contents).ConfigureAwait(false);
            HasAdoptionFailed = hasFailed;
            AdoptionWarnings.AddRange(errors);
            AdoptionWarnings.AddRange(
                (await contents.Locations.FindMismatchesAsync().ConfigureAwait(false)).Select(mismatch =>
                    mismatch.AfterAdoption
                )
            );
            await new FilePutBack(contents, [backup], progress) { IsRestore = true }
                .RunAsync(cancel)
                .ConfigureAwait(false);
        }
        else if (Target is { } target)
        {
            await _recordMarker().ConfigureAwait(false);
            await contents.Locations.RecordAsync(target.Name).ConfigureAwait(false);
            await CopyAsync(target, progress, cancel).ConfigureAwait(false);
            await DetachFromOriginalAsync(target, progress, cancel).ConfigureAwait(false);
            if (progress.Skipped > 0 && target is GuardedFileStore)
                await contents.Locations.RecordLeftFilesAsync().ConfigureAwait(false);
        }

        await contents.Owners.UnsealAsync().ConfigureAwait(false);
        var usage = await new FileInventory(contents).ReadUsageAsync().ConfigureAwait(false);
        Borrowed = usage.Sum(store => store.Borrowed);
        UnneededStoreError ??= usage
            .Where(store => store.Files == 0)
            .Select(store => contents.Stores.DescribeIfMissing(store.Store))
            .FirstOrDefault(error => error is not null);
        HasFilesInDatabase &= usage.Exists(store => store is { Store: DatabaseFileStore.StoreName, Files: > 0 });
    }

    private static ValueTask<bool> HasFilesAsync(GuardedFileStore store, CancellationToken cancel) =>
        store.KeysAsync(cancel).AnyAsync(cancel);

    private static BackupException InUseError(GuardedFileStore store) =>
        new(
            $"The file store '{store.Name}' already has files, which no deletion or erasure would reach "
                + "after this restore. Give an empty folder or prefix. "
                + "Or, if the backup's cluster used this store and has been shut down for good, add --adopt."
        );

    /// <summary>
    /// Checks that the store is empty, for a backup that was made before any file was stored outside the database. The
    /// store may have files that were uploaded after that backup.
    /// </summary>
    private async Task EnsureUnusedAsync(CancellationToken cancel)
    {
        try
        {
            if (
                contents.Stores.Preferred is GuardedFileStore store
                && await HasFilesAsync(store, cancel).ConfigureAwait(false)
            )
                throw InUseError(store);
        }
        catch (CallFailedException cause)
        {
            UnneededStoreError = cause.Message;
        }
    }

    /// <summary>
    /// Returns whether an earlier run has written objects. Throws if it wrote them to a different store, where nothing
    /// would ever delete them.
    /// </summary>
    private async Task<bool> EnsureSameStoreAsync(IFileStore target)
    {
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        var written = await _tables
            .ReadAsync(
                $"""
                SELECT DISTINCT o.store FROM {_tables.Objects} o
                WHERE {isOwn} AND o.store <> '{DatabaseFileStore.StoreName}'
                """,
                row => row.GetString(0),
                values
            )
            .ConfigureAwait(false);
        foreach (var store in written)
        {
            if (store == target.Name && await ((GuardedFileStore)target).HasMarkerAsync().ConfigureAwait(false))
                continue;
            throw new BackupException(
                $"An earlier run has written files to a store '{store}' that this run was not given. "
                    + "Give the same --files again. "
                    + "To start over elsewhere, delete those files and the unfinished database."
            );
        }

        return written.Count > 0;
    }

    /// <summary>Checks that each store with files is configured here and has the original's marker.</summary>
    private async Task EnsureOriginalStoresAsync()
    {
        var usage = await new FileInventory(contents).ReadUsageAsync().ConfigureAwait(false);
        foreach (
            var name in usage
                .Where(used => used.Files > 0 && used.Store != DatabaseFileStore.StoreName)
                .Select(used => used.Store)
        )
        {
            if (contents.Stores.IsOutOfReach(name))
                throw new BackupException($"{contents.Stores.DescribeIfMissing(name)} Restore without --adopt.");
            if (
                contents.Stores.DescribeIfMissing(name) is null
                && await ((GuardedFileStore)contents.Stores.Get(name)).HasMarkerAsync().ConfigureAwait(false)
            )
            {
                continue;
            }

            var advice = backup.Manifest.Files is null
                ? "The backup has no files. If they have been moved to another store since, restore without --adopt, "
                    + "start a node, and then run files forget and put-back."
                : "If that store is gone, restore without --adopt, into an empty folder or prefix or into the database.";
            throw new BackupException(
                $"The file store '{name}' is not given, not mounted, or not the one that the backup was made from. "
                    + $"Give that one. {advice}"
            );
        }
    }

    private async Task CopyAsync(IFileStore target, FileProgress progress, CancellationToken cancel)
    {
        var copies = new BackupFiles(backup.Folder);
        var inventory = new FileInventory(contents);
        var usage = await inventory.ReadUsageAsync().ConfigureAwait(false);
        progress.Begin("restoring files", usage.Sum(store => store.Borrowed));

        // Objects that an earlier run wrote may have been lost since, so they are verified too.
        var written = await inventory.OwnAsync().ConfigureAwait(false);
        var damaged = written.Where(
            async (file, stop) => await contents.VerifyAsync(file, stop).ConfigureAwait(false) is not null
        );
        var borrowed = await inventory.BorrowedAsync().ConfigureAwait(false);
        await foreach (var file in damaged.Concat(borrowed).WithCancellation(cancel).ConfigureAwait(false))
        {
            cancel.ThrowIfCancellationRequested();
            if (await copies.FindProblemAsync(file, cancel).ConfigureAwait(false) is { } problem)
            {
                if (!backup.Exists)
                    throw new BackupException($"{backup.Folder} has vanished. Mount its share again.");
                var spares = new PreviousCopies(contents)
                {
                    ExpectedHash = lost => lost.HasHash ? lost.Sha256 : copies.HashFor(lost),
                };
                if (
                    await spares.FindPreviousAsync(file, cancel).ConfigureAwait(false) is { } previous
                    && await contents.TryPutBackAsync(spares, previous, target, cancel).ConfigureAwait(false)
                )
                {
                    await CountAsync(file).ConfigureAwait(false);
                }
                else if (!file.IsGivenUp || copies.HashFor(file) is not null)
                {
                    progress.Skip(problem);
                }

                continue;
            }

            await using var content = File.OpenRead(copies.PathOf(file.Id));
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await CountAsync(file).ConfigureAwait(false);
        }

        Task CountAsync(StoredFile file)
        {
            progress.Count(file.Bytes);
            return FileGiveUp.UndoAsync(_tables, file);
        }
    }

    /// <summary>
    /// Removes the restored database's references to the original cluster's objects, after the files have been copied.
    /// A row is kept in two cases. A file that could not be copied keeps its object if that object's store is
    /// configured for this restore; otherwise the file counts as lost from then on. Objects in the application's own
    /// stores are kept as previous copies, because those stores cannot be listed, so an object without a row could
    /// never be found again.
    /// </summary>
    private async Task DetachFromOriginalAsync(IFileStore target, FileProgress progress, CancellationToken cancel)
    {
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        if (progress.Skipped == 0)
        {
            // An earlier run may have detached the files, and ended before it could report the ones that it had
            // skipped.
            await foreach (
                var file in new FileInventory(contents)
                    .WithoutContentAsync()
                    .WithCancellation(cancel)
                    .ConfigureAwait(false)
            )
            {
                if (!file.IsGivenUp)
                    progress.Skip($"The backup lacks the file {file.Id}.");
            }
        }

        var sql = _tables.Store.Sql;
        var originals = contents.Stores.External.Where(store => store != target).Select(store => store.Name).ToList();
        CopiedApplicationStores = await ApplicationStoresAsync().ConfigureAwait(false);
        var isUnlisted = $"({sql.Among("o.store", "unlisted")})";
        var isInOriginalStore = sql.Among("o.store", "stores");
        (string, object)[] unlistedValues = [.. values, ("unlisted", sql.List(CopiedApplicationStores))];
        await _tables
            .WriteAsync([
                new(
                    $"""
                    UPDATE {_tables.Objects} AS o SET state = {ObjectState.Replaced}
                    WHERE NOT {isOwn} AND {isUnlisted}
                    """,
                    unlistedValues
                ),
                new(
                    $"""
                    DELETE FROM {_tables.Objects} AS o
                    WHERE NOT {isOwn} AND NOT ({isInOriginalStore} AND {_tables.IsNeeded}) AND NOT {isUnlisted}
                    """,
                    [.. unlistedValues, ("stores", sql.List(originals))]
                ),
            ])
            .ConfigureAwait(false);
    }

    private async Task<List<string>> ApplicationStoresAsync() =>
        (
            await _tables
                .ReadAsync($"SELECT DISTINCT store FROM {_tables.Objects}", row => row.GetString(0))
                .ConfigureAwait(false)
        ).FindAll(FileStores.IsApplicationStore);
}
