namespace ActorCluster.Files;

/// <summary>
/// Where the nodes have their folder and their bucket. A copy of a store has the same <see cref="StoreMarker"/>, so only
/// this shows that the tool may have been given an old one. Thread-safe.
/// </summary>
internal sealed class StorePlaces(FileTables tables, FileStores stores)
{
    /// <summary>Ends the name of a row of <see cref="FileTables.Markers"/>. No store's name has a space.</summary>
    private const string RowEnding = " place";

    /// <summary>For a node that has found the store's marker.</summary>
    public async Task RecordAsync(string store)
    {
        if (Here(store) is not { } place || (await RecordedAsync().ConfigureAwait(false)).Contains((store, place))) return;
        await tables.WriteAsync(
            $"INSERT INTO {tables.Markers}(store, marker) VALUES(@row, @place) ON CONFLICT (store) DO UPDATE SET marker = @place",
            ("row", store + RowEnding), ("place", place)).ConfigureAwait(false);
    }

    /// <summary>For a restore, whose nodes have yet to start.</summary>
    public Task ForgetAsync() => tables.WriteAsync($"DELETE FROM {tables.Markers} WHERE store LIKE '%{RowEnding}'");

    /// <summary>For each store that this process has in another place, a text that says so.</summary>
    public async Task<List<string>> DoubtsAsync() =>
        (await RecordedAsync().ConfigureAwait(false)).FindAll(node => Here(node.Store) is { } here && here != node.Place).ConvertAll(node =>
            $"The nodes have the store '{node.Store}' at {node.Place}, and the tool at {Here(node.Store)}. "
            + "Unless that is another way to the same files, it is an old copy: correct --files.");

    private Task<List<(string Store, string Place)>> RecordedAsync() => tables.ReadAsync(
        $"SELECT store, marker FROM {tables.Markers} WHERE store LIKE '%{RowEnding}'",
        row => (row.GetString(0)[..^RowEnding.Length], row.GetString(1)));

    private string? Here(string store) => (store, stores.Options) switch
    {
        (FolderFileStore.Called, { Folder: [_, ..] folder }) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)),
        (S3Options.StoreName, { S3: { Bucket: [_, ..] } s3 }) => $"{s3.Url.TrimEnd('/')}/{s3.Bucket}/{s3.Prefix.Trim('/')}".Trim('/'),
        _ => null,
    };
}
