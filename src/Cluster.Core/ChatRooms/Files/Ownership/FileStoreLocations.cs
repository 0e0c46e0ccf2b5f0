namespace ActorCluster.Files;

/// <summary>
/// Records the locations of the nodes' folder and bucket. A copy of a file store has the same <see cref="StoreMarker"/>
/// as the original, so only the location shows that the CLI may have been given an outdated copy. Thread-safe.
/// </summary>
internal sealed class FileStoreLocations(FileTables tables, FileStores stores)
{
    /// <summary>
    /// The advice for a file that is missing after a restore; see <see cref="RecordLeftFilesAsync"/>.
    /// </summary>
    public const string LeftFilesAdvice =
        "The folder or prefix from before the restore may have files that the backup lacked. "
        + "To get them, copy its objects, except marker-*, into the current store, and run files put-back.";

    /// <summary>
    /// The suffix of a location's row in <see cref="FileTables.Markers"/>. The row cannot collide with a store's name,
    /// which never contains a space.
    /// </summary>
    private const string RowSuffix = " place";

    /// <summary>
    /// The key of the row in <see cref="FileTables.Markers"/> that <see cref="RecordLeftFilesAsync"/> writes.
    /// </summary>
    private const string LeftFilesRow = "restore left files";

    /// <summary>
    /// Records where this process has the store. A node calls it after finding the store's marker, and a restore after
    /// writing the marker.
    /// </summary>
    public async Task RecordAsync(string store)
    {
        if (
            ConfiguredLocation(store) is not { } location
            || (await ReadRowsAsync().ConfigureAwait(false)).GetValueOrDefault(store + RowSuffix) == location
        )
            return;
        await tables
            .WriteAsync(
                $"""
                INSERT INTO {tables.Markers}(store, marker) VALUES(@row, @place)
                ON CONFLICT (store) DO UPDATE SET marker = @place
                """,
                ("row", store + RowSuffix),
                ("place", location)
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Records that a restore into a new folder or prefix could not restore some files. They may still be in the folder
    /// or prefix that the original cluster used, so later reports of lost files include <see cref="LeftFilesAdvice"/>.
    /// </summary>
    public Task RecordLeftFilesAsync() =>
        tables.WriteAsync(
            $"INSERT INTO {tables.Markers}(store, marker) VALUES('{LeftFilesRow}', '') ON CONFLICT DO NOTHING"
        );

    public async Task<bool> HasLeftFilesAsync() =>
        (await ReadRowsAsync().ConfigureAwait(false)).ContainsKey(LeftFilesRow);

    /// <summary>
    /// Returns the stores whose location in this process differs from the recorded one. Stores that the cluster has
    /// never used are left out.
    /// </summary>
    public async Task<List<LocationMismatch>> FindMismatchesAsync()
    {
        var rows = await ReadRowsAsync().ConfigureAwait(false);
        return
        [
            .. from store in rows.Keys.Select(row => row.Split(' ')[0]).Distinct().Order(StringComparer.Ordinal)
            let configured = ConfiguredLocation(store)
            let recorded = rows.GetValueOrDefault(store + RowSuffix)
            where configured is not null && configured != recorded
            select new LocationMismatch(store, recorded, configured),
        ];
    }

    private async Task<Dictionary<string, string>> ReadRowsAsync() =>
        (
            await tables
                .ReadAsync($"SELECT store, marker FROM {tables.Markers}", row => (row.GetString(0), row.GetString(1)))
                .ConfigureAwait(false)
        ).ToDictionary();

    /// <summary>
    /// Returns the store's location in this process, or null if it is not a configured folder or bucket.
    /// </summary>
    private string? ConfiguredLocation(string store) =>
        (store, stores.Options) switch
        {
            (FolderFileStore.StoreName, { Folder: [_, ..] folder }) => Path.TrimEndingDirectorySeparator(
                Path.GetFullPath(folder)
            ),
            (S3Options.StoreName, { S3: { Bucket: [_, ..] } s3 }) =>
                $"{s3.Url.TrimEnd('/')}/{s3.Bucket}/{s3.Prefix.Trim('/')}".Trim('/'),
            _ => null,
        };
}
