using ActorCluster.Diagnosis;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>What one store has.</summary>
/// <param name="Store">Its name.</param>
/// <param name="Files">Whole files.</param>
/// <param name="Bytes">Of those.</param>
/// <param name="Borrowed">Those of them whose objects another cluster has written.</param>
/// <param name="Leftovers">Contents that nodes have yet to delete, or that are being written.</param>
internal sealed record StoreUse(string Store, long Files, long Bytes, long Borrowed, long Leftovers);

/// <summary>Lists and checks the files of all stores. It writes nothing to the database. Calls throw <see cref="HostException"/>.</summary>
internal sealed class FileInventory(FileContents contents)
{
    public const string PutBackAdvice =
        "To get lost files from the backups, run: actorcluster files put-back FOLDER. "
        + "For those that stay lost: actorcluster files give-up ID --yes";

    private const string UndoAdvice = "So that its next loss is reported, run: actorcluster files put-back";

    private readonly FileTables _tables = contents.Tables;

    private static string PiecesWanted => $"((f.bytes - 1) / {ForwardStream.PieceBytes} + 1)";

    private string PiecesFound => $"(SELECT count(*) FROM {_tables.Pieces} p WHERE p.file = f.id)";

    private string WholeFiles => $"{_tables.FilesWithObjects} WHERE f.message >= 0";

    public static string? BorrowedWarning(IEnumerable<StoreUse> stores) =>
        stores.Sum(use => use.Borrowed) is > 0 and var count
            ? $"{count} files were stored by the cluster of which this database is a copy, so deletion and erasure leave their contents alone. "
                + "If that cluster is gone for good, run: actorcluster files adopt"
            : null;

    public async Task<List<StoreUse>> UseAsync()
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        return await _tables
            .ReadAsync(
                $"""
                SELECT store, count(bytes), CAST(coalesce(sum(bytes), 0) AS BIGINT), count(borrowed), count(*) - count(bytes)
                FROM (
                    SELECT {StoredFile.StoreColumn} AS store, f.bytes, CASE WHEN o.id IS NOT NULL AND NOT {isOwn} THEN 1 END AS borrowed
                    FROM {WholeFiles}
                    UNION ALL
                    SELECT o.store, NULL, NULL FROM {_tables.Objects} o
                    WHERE {isOwn} AND NOT {_tables.IsNeeded}
                    UNION ALL
                    SELECT '{DatabaseFileStore.Called}', NULL, NULL FROM {_tables.Pieces} p
                    WHERE p.part = 0 AND NOT EXISTS (SELECT 1 FROM {_tables.FilesWithObjects} WHERE f.id = p.file AND o.id IS NULL)) objects
                GROUP BY 1 ORDER BY 1
                """,
                row => new StoreUse(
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

    /// <summary>Null if it has been deleted.</summary>
    public async Task<StoredFile?> FindAsync(string id) =>
        await WhereAsync("f.id = @id", [("id", id)]).FirstOrDefaultAsync().ConfigureAwait(false);

    /// <summary>The files whose objects another cluster has written.</summary>
    public async Task<IAsyncEnumerable<StoredFile>> BorrowedAsync()
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        return WhereAsync($"o.id IS NOT NULL AND NOT {isOwn}", values);
    }

    /// <summary>The files whose objects this cluster has written.</summary>
    public async Task<IAsyncEnumerable<StoredFile>> OwnAsync()
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        return WhereAsync(isOwn, values);
    }

    /// <summary>The files that have neither an object nor a piece, as after their store was forgotten.</summary>
    public IAsyncEnumerable<StoredFile> WithoutContentAsync() => WhereAsync(_tables.HasNoContent, []);

    public async Task<IAsyncEnumerable<StoredFile>> GivenUpAsync() =>
        WhereAsync(await _tables.IsGivenUpAsync().ConfigureAwait(false), []);

    /// <summary>The files in the database that lack some of their pieces.</summary>
    public IAsyncEnumerable<StoredFile> BrokenAsync() =>
        WhereAsync($"o.id IS NULL AND {PiecesFound} BETWEEN 1 AND {PiecesWanted} - 1", []);

    /// <summary>The files of which the database has all pieces.</summary>
    public IAsyncEnumerable<StoredFile> InsideDatabaseAsync() =>
        WhereAsync($"o.id IS NULL AND {PiecesFound} >= {PiecesWanted}", []);

    public IAsyncEnumerable<StoredFile> OutsideDatabaseAsync() => WhereAsync("o.id IS NOT NULL", []);

    /// <summary>The files of other stores, and those that this one has only borrowed.</summary>
    public async Task<IAsyncEnumerable<StoredFile>> NotInAsync(IFileStore store)
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        return WhereAsync(
            $"({StoredFile.StoreColumn} <> @store OR (o.id IS NOT NULL AND NOT {isOwn}))",
            [.. values, ("store", store.Name)]
        );
    }

    /// <summary>For each store with files that another database has adopted, the text that says so.</summary>
    public async Task<List<string>> RetirementsAsync()
    {
        if (contents.Stores.Others.Count == 0)
            return [];
        var use = await UseAsync().ConfigureAwait(false);
        var stores = contents.Stores.Others.Where(store =>
            use.Exists(used => used.Store == store.Name && used.Files > 0)
        );
        var standings = await Task.WhenAll(stores.Select(store => store.StandingAsync())).ConfigureAwait(false);
        return [.. standings.Select(standing => standing.WhyNoChange).OfType<string>()];
    }

    /// <summary>Throws if a store with files of this user has failed.</summary>
    public async Task ProbeStoresOfAsync(string user)
    {
        var stores = await _tables
            .ReadAsync(
                $"SELECT DISTINCT {StoredFile.StoreColumn} FROM {WholeFiles} AND f.user_name = @user",
                row => row.GetString(0),
                ("user", user)
            )
            .ConfigureAwait(false);
        foreach (var store in stores.Select(contents.Stores.Recorded).OfType<GuardedFileStore>())
            await store.ProbeAsync().ConfigureAwait(false);
    }

    /// <summary>Reads the last byte of each file or all of it, and looks for objects that the database does not know.</summary>
    public async Task<List<Finding>> CheckAsync(bool comparesContents, FileTally tally, CancellationToken cancel)
    {
        Dictionary<string, string> unusable = [];
        var use = await UseAsync().ConfigureAwait(false);
        tally.Begin("checking files", use.Sum(store => store.Files));
        await foreach (var file in AllAsync().ConfigureAwait(false))
        {
            try
            {
                if (unusable.ContainsKey(file.Store))
                    continue;
                var check = comparesContents ? contents.CompareAsync(file, cancel) : contents.CheckAsync(file, cancel);
                if (await check.ConfigureAwait(false) is { } problem)
                    tally.Skip(file, problem);
                else if (file.IsGivenUp && comparesContents)
                    tally.Note($"The file {file.Id} was given up, but is sound. {UndoAdvice}");
                tally.Count(file.Bytes);
            }
            catch (HostException cause)
            {
                unusable[file.Store] = cause.Message;
            }
        }

        List<string> faults = [.. unusable.Values, .. tally.Problems];
        if (tally.Skipped > 0)
            faults.Add($"In all, {tally.Skipped} files are lost, damaged or unreadable. {PutBackAdvice}");
        List<string?> warnings = [BorrowedWarning(use), .. tally.Notes];
        if (tally.Skipped > 0)
            warnings.AddRange((await contents.Places.DoubtsAsync().ConfigureAwait(false)).Select(doubt => doubt.Text));
        foreach (var store in contents.Stores.Others.Where(store => !unusable.ContainsKey(store.Name)))
        {
            try
            {
                warnings.Add(await contents.Strays.WarningAsync(store, cancel).ConfigureAwait(false));
            }
            catch (HostException cause)
            {
                warnings.Add(cause.Message);
            }
        }

        return
        [
            .. faults.Select(text => new Finding(Finding.Files, IsFault: true, text)),
            .. warnings.OfType<string>().Select(text => new Finding(Finding.Files, IsFault: false, text)),
        ];
    }

    private async IAsyncEnumerable<StoredFile> WhereAsync(string condition, (string, object)[] values)
    {
        var columns = await StoredFile.ColumnsAsync(_tables).ConfigureAwait(false);
        var files = _tables.EachAsync(
            $"SELECT {columns} FROM {WholeFiles} AND f.id > @after AND {condition}",
            StoredFile.Read,
            values
        );
        await foreach (var file in files.ConfigureAwait(false))
            yield return file;
    }
}
