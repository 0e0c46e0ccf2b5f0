using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>The usage figures of one file store.</summary>
/// <param name="Store">The store's name.</param>
/// <param name="Files">The number of completely uploaded files.</param>
/// <param name="Bytes">The total size of those files.</param>
/// <param name="Borrowed">The number of those files whose objects were written by another cluster.</param>
/// <param name="Leftovers">
/// The number of stored contents that no complete file needs: those that wait for deletion, and those that are still
/// being written.
/// </param>
internal sealed record FileStoreUsage(string Store, long Files, long Bytes, long Borrowed, long Leftovers);

/// <summary>
/// Lists the files of all file stores. It writes nothing to the database. Calls throw
/// <see cref="CallFailedException"/>.
/// </summary>
internal sealed class FileInventory(FileContents contents)
{
    public const string PutBackAdvice =
        "To get lost files from the backups, run: actorcluster files put-back FOLDER. "
        + "For those that stay lost: actorcluster files give-up ID --yes";

    private readonly FileTables _tables = contents.Tables;

    private static string ExpectedPieceCount => $"((f.bytes - 1) / {ForwardStream.PieceBytes} + 1)";

    private string StoredPieceCount => $"(SELECT count(*) FROM {_tables.Pieces} p WHERE p.file = f.id)";

    private string CompleteFiles => $"{_tables.FilesWithObjects} WHERE f.message >= 0";

    /// <summary>
    /// Returns a warning if some files are <i>borrowed</i>, and otherwise null. A file is borrowed if its object was
    /// written by the cluster from which this database was copied; see <see cref="FileOwners"/>.
    /// </summary>
    public static string? BorrowedWarning(IEnumerable<FileStoreUsage> stores) =>
        stores.Sum(usage => usage.Borrowed) is > 0 and var count
            ? $"{count} files were stored by the cluster of which this database is a copy, "
                + "so deletion and erasure leave their contents alone. "
                + "If that cluster is gone for good, run: actorcluster files adopt --yes"
            : null;

    /// <summary>Returns the usage figures of each store that has files or leftovers.</summary>
    public async Task<List<FileStoreUsage>> ReadUsageAsync()
    {
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        return await _tables
            .ReadAsync(
                $"""
                SELECT store, count(bytes), CAST(coalesce(sum(bytes), 0) AS BIGINT), count(borrowed),
                    count(*) - count(bytes)
                FROM (
                    SELECT {StoredFile.StoreColumn} AS store, f.bytes,
                        CASE WHEN o.id IS NOT NULL AND NOT {isOwn} THEN 1 END AS borrowed
                    FROM {CompleteFiles}
                    UNION ALL
                    SELECT o.store, NULL, NULL FROM {_tables.Objects} o
                    WHERE {isOwn} AND NOT {_tables.IsNeeded}
                    UNION ALL
                    SELECT '{DatabaseFileStore.StoreName}', NULL, NULL FROM {_tables.Pieces} p
                    WHERE p.part = 0
                        AND NOT EXISTS (SELECT 1 FROM {_tables.FilesWithObjects} WHERE f.id = p.file AND o.id IS NULL)
                ) objects
                GROUP BY 1 ORDER BY 1
                """,
                row => new FileStoreUsage(
                    row.GetString(0),
                    row.GetInt64(1),
                    row.GetInt64(2),
                    row.GetInt64(3),
                    row.GetInt64(4)
                ),
                values
            )
            .ConfigureAwait(false);
    }

    public IAsyncEnumerable<StoredFile> AllAsync() => WhereAsync("TRUE", []);

    /// <summary>Returns a file, or null if it is deleted or not completely uploaded.</summary>
    public async Task<StoredFile?> FindAsync(string id) =>
        await WhereAsync("f.id = @id", [("id", id)]).FirstOrDefaultAsync().ConfigureAwait(false);

    /// <summary>Lists the files whose objects were written by another cluster.</summary>
    public async Task<IAsyncEnumerable<StoredFile>> BorrowedAsync()
    {
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        return WhereAsync($"o.id IS NOT NULL AND NOT {isOwn}", values);
    }

    /// <summary>Lists the files whose objects were written by this cluster.</summary>
    public async Task<IAsyncEnumerable<StoredFile>> OwnAsync()
    {
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        return WhereAsync(isOwn, values);
    }

    /// <summary>
    /// Lists the files that have neither an object nor a piece, for example after <c>actorcluster files forget</c>.
    /// </summary>
    public IAsyncEnumerable<StoredFile> WithoutContentAsync() => WhereAsync(_tables.HasNoContent, []);

    public async Task<IAsyncEnumerable<StoredFile>> GivenUpAsync() =>
        WhereAsync(await _tables.GivenUpConditionAsync().ConfigureAwait(false), []);

    /// <summary>Lists the files in the database that lack some of their pieces.</summary>
    public IAsyncEnumerable<StoredFile> BrokenAsync() =>
        WhereAsync($"o.id IS NULL AND {StoredPieceCount} BETWEEN 1 AND {ExpectedPieceCount} - 1", []);

    /// <summary>Lists the files whose content is in the database with all its pieces.</summary>
    public IAsyncEnumerable<StoredFile> InsideDatabaseAsync() =>
        WhereAsync($"o.id IS NULL AND {StoredPieceCount} >= {ExpectedPieceCount}", []);

    public IAsyncEnumerable<StoredFile> OutsideDatabaseAsync() => WhereAsync("o.id IS NOT NULL", []);

    /// <summary>
    /// Lists the files of other stores, and the files of this store whose objects belong to another cluster.
    /// </summary>
    public async Task<IAsyncEnumerable<StoredFile>> NotInAsync(IFileStore store)
    {
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        return WhereAsync(
            $"({StoredFile.StoreColumn} <> @store OR (o.id IS NOT NULL AND NOT {isOwn}))",
            [.. values, ("store", store.Name)]
        );
    }

    /// <summary>
    /// Returns a warning for each store that has files but that this database must not change, for example because a
    /// restored copy of the database has adopted the store; see <see cref="FileStoreStatus.ReadOnlyReason"/>.
    /// </summary>
    public async Task<List<string>> RetirementWarningsAsync()
    {
        if (contents.Stores.External.Count == 0)
            return [];
        var usage = await ReadUsageAsync().ConfigureAwait(false);
        var stores = contents.Stores.External.Where(store =>
            usage.Exists(used => used.Store == store.Name && used.Files > 0)
        );
        var statuses = await Task.WhenAll(stores.Select(store => store.ReadStatusAsync())).ConfigureAwait(false);
        return [.. statuses.Select(status => status.ReadOnlyReason).OfType<string>()];
    }

    /// <summary>Probes each store that has files of the user, and throws if one is unavailable.</summary>
    public async Task ProbeStoresOfAsync(string user)
    {
        var stores = await _tables
            .ReadAsync(
                $"SELECT DISTINCT {StoredFile.StoreColumn} FROM {CompleteFiles} AND f.user_name = @user",
                row => row.GetString(0),
                ("user", user)
            )
            .ConfigureAwait(false);
        foreach (var store in stores.Select(contents.Stores.GetRecorded).OfType<GuardedFileStore>())
            await store.ProbeAsync().ConfigureAwait(false);
    }

    private async IAsyncEnumerable<StoredFile> WhereAsync(string condition, (string, object)[] values)
    {
        var columns = await StoredFile.ColumnsAsync(_tables).ConfigureAwait(false);
        var files = _tables.ReadPagedAsync(
            $"SELECT {columns} FROM {CompleteFiles} AND f.id > @after AND {condition}",
            StoredFile.Read,
            values
        );
        await foreach (var file in files.ConfigureAwait(false))
            yield return file;
    }
}
