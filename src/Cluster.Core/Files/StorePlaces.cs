namespace ActorCluster.Files;

/// <summary>
/// Where the nodes have their folder and their bucket. A copy of a store has the same <see cref="StoreMarker"/>, so only
/// this shows that the tool may have been given an old one. Thread-safe.
/// </summary>
internal sealed class StorePlaces(FileTables tables, FileStores stores)
{
    public const string LeftFilesAdvice =
        "The folder or prefix from before the restore may have files that the backup lacked. "
        + "To get them, copy its objects, without marker-*, into the present store, and run put-back.";

    /// <summary>Ends the name of a row of <see cref="FileTables.Markers"/>. No store's name has a space.</summary>
    private const string RowEnding = " place";

    private const string LeftFilesRow = "restore left files";

    /// <summary>For a node that has found the store's marker, and a restore that has marked it.</summary>
    public async Task RecordAsync(string store)
    {
        if (
            Here(store) is not { } place
            || (await RowsAsync().ConfigureAwait(false)).GetValueOrDefault(store + RowEnding) == place
        )
            return;
        await tables
            .WriteAsync(
                $"INSERT INTO {tables.Markers}(store, marker) VALUES(@row, @place) ON CONFLICT (store) DO UPDATE SET marker = @place",
                ("row", store + RowEnding),
                ("place", place)
            )
            .ConfigureAwait(false);
    }

    /// <summary>For a restore that lacks files, and whose store may have taken the name of the one that has them.</summary>
    public Task RecordLeftFilesAsync() =>
        tables.WriteAsync(
            $"INSERT INTO {tables.Markers}(store, marker) VALUES('{LeftFilesRow}', '') ON CONFLICT DO NOTHING"
        );

    public async Task<bool> HasLeftFilesAsync() => (await RowsAsync().ConfigureAwait(false)).ContainsKey(LeftFilesRow);

    /// <summary>A store that the cluster has never used has none.</summary>
    public async Task<List<PlaceDoubt>> DoubtsAsync()
    {
        var rows = await RowsAsync().ConfigureAwait(false);
        return
        [
            .. from store in rows.Keys.Select(row => row.Split(' ')[0]).Distinct().Order(StringComparer.Ordinal)
            let here = Here(store)
            let recorded = rows.GetValueOrDefault(store + RowEnding)
            where here is not null && here != recorded
            select new PlaceDoubt(store, recorded, here),
        ];
    }

    private async Task<Dictionary<string, string>> RowsAsync() =>
        (
            await tables
                .ReadAsync($"SELECT store, marker FROM {tables.Markers}", row => (row.GetString(0), row.GetString(1)))
                .ConfigureAwait(false)
        ).ToDictionary();

    private string? Here(string store) =>
        (store, stores.Options) switch
        {
            (FolderFileStore.Called, { Folder: [_, ..] folder }) => Path.TrimEndingDirectorySeparator(
                Path.GetFullPath(folder)
            ),
            (S3Options.StoreName, { S3: { Bucket: [_, ..] } s3 }) =>
                $"{s3.Url.TrimEnd('/')}/{s3.Bucket}/{s3.Prefix.Trim('/')}".Trim('/'),
            _ => null,
        };
}
