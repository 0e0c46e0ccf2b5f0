using ActorCluster.Diagnosis;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>A whole file, and where its content is.</summary>
/// <param name="Id">The file's.</param>
/// <param name="Bytes">Its length.</param>
/// <param name="Store">The store's name.</param>
internal sealed record StoredFile(string Id, long Bytes, string Store);

/// <summary>What one store has.</summary>
/// <param name="Store">Its name.</param>
/// <param name="Files">Whole files.</param>
/// <param name="Bytes">Of those.</param>
/// <param name="Borrowed">Those of them whose objects another cluster has written.</param>
/// <param name="Leftovers">Objects that nodes have yet to delete, or that are being written.</param>
internal sealed record StoreUse(string Store, long Files, long Bytes, long Borrowed, long Leftovers);

/// <summary>Lists and checks the files of all stores. It writes nothing to the database. Calls throw <see cref="HostException"/>.</summary>
internal sealed class FileInventory(FileContents contents)
{
    private const string Store = $"coalesce(o.store, '{DatabaseFileStore.Called}')";

    private readonly FileTables _tables = contents.Tables;

    private string WholeFiles =>
        $"{_tables.Files} f LEFT JOIN {_tables.Objects} o ON o.file = f.id AND o.state = {ObjectState.Current} WHERE f.message >= 0";

    public static string? BorrowedWarning(IEnumerable<StoreUse> stores) => stores.Sum(use => use.Borrowed) is > 0 and var count
        ? $"{count} files were stored by the cluster of which this database is a copy, so deletion and erasure leave their contents alone. "
            + "If that cluster is gone for good, run: actorcluster files adopt"
        : null;

    public async Task<List<StoreUse>> UseAsync()
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        return await _tables.ReadAsync(
            $"""
            SELECT store, count(bytes), CAST(coalesce(sum(bytes), 0) AS BIGINT), count(borrowed), count(*) - count(bytes)
            FROM (
                SELECT {Store} AS store, f.bytes, CASE WHEN o.id IS NOT NULL AND NOT {isOwn} THEN 1 END AS borrowed
                FROM {WholeFiles}
                UNION ALL
                SELECT o.store, NULL, NULL FROM {_tables.Objects} o
                WHERE {isOwn}
                    AND (o.state <> {ObjectState.Current} OR NOT EXISTS (SELECT 1 FROM {_tables.Files} f WHERE f.id = o.file))) objects
            GROUP BY 1 ORDER BY 1
            """,
            row => new StoreUse(row.GetString(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3), row.GetInt64(4)),
            values).ConfigureAwait(false);
    }

    public IAsyncEnumerable<StoredFile> OutsideDatabaseAsync() => WhereAsync("o.id IS NOT NULL", []);

    /// <summary>The files of other stores, and those that this one has only borrowed.</summary>
    public async Task<IAsyncEnumerable<StoredFile>> NotInAsync(IFileStore store)
    {
        var (isOwn, values) = await contents.Owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        return WhereAsync($"({Store} <> @store OR (o.id IS NOT NULL AND NOT {isOwn}))", [.. values, ("store", store.Name)]);
    }

    /// <summary>Reads the last byte of each file.</summary>
    public async Task<List<Finding>> CheckAsync(CancellationToken cancel)
    {
        List<Finding> found = [];
        HashSet<string> unusable = [];
        var lost = 0;
        await foreach (var file in WhereAsync("TRUE", []).ConfigureAwait(false))
        {
            try
            {
                if (unusable.Contains(file.Store) || await IsWholeAsync(file, cancel).ConfigureAwait(false) || ++lost > Finding.ToldMax)
                    continue;
                found.Add(new(Finding.Files, IsFault: true, $"The file store '{file.Store}' has lost the content of the file {file.Id}."));
            }
            catch (HostException cause)
            {
                unusable.Add(file.Store);
                found.Add(new(Finding.Files, IsFault: true, cause.Message));
            }
        }

        if (lost > Finding.ToldMax) found.Add(new(Finding.Files, IsFault: true, $"In all, {lost} files have lost their content."));
        if (BorrowedWarning(await UseAsync().ConfigureAwait(false)) is { } borrowed)
            found.Add(new(Finding.Files, IsFault: false, borrowed));
        return found;
    }

    private async Task<bool> IsWholeAsync(StoredFile file, CancellationToken cancel)
    {
        try
        {
            await using var end = await contents.OpenAsync(file.Id, file.Bytes - 1, 1, cancel).ConfigureAwait(false);
            if (end is not null && await end.ReadAsync(new byte[1], cancel).ConfigureAwait(false) == 1) return true;
        }
        catch (DownloadException)
        {
            // It is cut short.
        }

        return !await contents.ExistsAsync(file.Id).ConfigureAwait(false);
    }

    private IAsyncEnumerable<StoredFile> WhereAsync(string condition, (string, object)[] values) => _tables.EachAsync(
        $"SELECT f.id, f.bytes, {Store} FROM {WholeFiles} AND f.id > @after AND {condition}",
        row => new StoredFile(row.GetString(0), row.GetInt64(1), row.GetString(2)), values);
}
