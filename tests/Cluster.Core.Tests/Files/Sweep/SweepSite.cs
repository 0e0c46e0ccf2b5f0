using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Tests.Files.Sweep;

/// <summary>
/// A database and a file store without a node: the code that a node and the tool run on them, and what they hold.
/// </summary>
/// <param name="address">The database.</param>
/// <param name="storeOption">The same for the tool.</param>
/// <param name="options">The file store.</param>
internal sealed class SweepSite(StoreAddress address, string storeOption, FileStoreOptions options) : IDisposable
{
    private static readonly string[] s_tables =
    [
        "ac_file",
        "ac_file_hash",
        "ac_file_given_up",
        "ac_file_part",
        "ac_file_object",
        "ac_file_marker",
        "ac_file_owner",
    ];

    private readonly Dictionary<string, byte[]> _savedObjects = [];

    public StoreAddress Address => address;

    /// <summary>The store itself, behind the product's back.</summary>
    public IListedFileStore Store { get; } =
        options.Folder.Length > 0 ? new FolderFileStore(options.Folder) : new S3FileStore(options.S3);

    /// <summary>What a new process has.</summary>
    public RoomFiles NewNode()
    {
        var files = new RoomFiles(address);
        files.Contents.Stores.Configure(options, new S3Support(s3 => new S3FileStore(s3)), []);
        return files;
    }

    public Task<(int Code, string Said)> ToolAsync(params string[] words) =>
        ToolTests.RunAsync([
            .. words,
            "--store",
            storeOption,
            .. OptionValues
                .Flatten(options, "Cluster:Files")
                .SelectMany(setting => (string[])["--files", $"{setting.Key}={setting.Value}"]),
        ]);

    public async Task<List<string>> ObjectsAsync() =>
        await Store.KeysAsync(default).Where(key => key.Length == 32).ToListAsync();

    public async Task<List<string>> ReadAsync(string column, string rows)
    {
        await using var db = await address.OpenAsync(SessionKind.Bulk);
        return await db.ReadAsync(row => row.GetString(0), $"SELECT {column} FROM {rows}");
    }

    public async Task RunAsync(params IEnumerable<string> statements)
    {
        await using var db = await address.OpenAsync(SessionKind.Bulk);
        await db.RunAsync($"BEGIN; {string.Join("; ", statements)}; COMMIT");
    }

    /// <summary>Remembers the files' tables and objects for <see cref="ResetAsync"/>.</summary>
    public async Task SaveAsync()
    {
        await RunAsync(s_tables.Select(table => $"CREATE TABLE saved_{table} AS SELECT * FROM {table}"));
        foreach (var key in await ObjectsAsync())
        {
            using var bytes = new MemoryStream();
            await using (var content = await Store.OpenAsync(key, 0, int.MaxValue, default))
                await content!.CopyToAsync(bytes);
            _savedObjects[key] = bytes.ToArray();
        }
    }

    public async Task ResetAsync()
    {
        await RunAsync(
            s_tables.Select(table => $"DELETE FROM {table}; INSERT INTO {table} SELECT * FROM saved_{table}")
        );
        await ResetObjectsAsync();
    }

    public async Task ResetObjectsAsync()
    {
        var present = await ObjectsAsync();
        foreach (var key in present.Except(_savedObjects.Keys))
            await Store.DeleteAsync(key, default);
        foreach (var key in _savedObjects.Keys.Except(present))
            await Store.WriteAsync(key, new MemoryStream(_savedObjects[key]), _savedObjects[key].Length, default);
    }

    /// <summary>
    /// Cleans up as a node does two days later. Then the store must have the files' objects, and no others.
    /// </summary>
    public async Task TidyLaterAsync()
    {
        await RunAsync(
            ((string[])["ac_file", "ac_file_object"]).Select(table =>
                $"UPDATE {table} SET at = at - 172800000{(table == "ac_file" ? " WHERE message < 0" : "")}"
            )
        );
        using (var node = NewNode())
            await node.CleanUpAsync();
        Assert.Equal(
            (await ReadAsync("o.id", "ac_file_object o JOIN ac_file f ON f.id = o.file")).Order(),
            (await ObjectsAsync()).Order()
        );
        Assert.Empty(await ReadAsync("file", "ac_file_part WHERE file NOT IN (SELECT id FROM ac_file)"));
        Assert.Equal((await ReadAsync("id", "ac_file")).Order(), (await ReadAsync("file", "ac_file_hash")).Order());
    }

    public async Task ExpectReadableAsync(IEnumerable<RoomFile> files)
    {
        using var node = NewNode();
        foreach (var file in files)
        {
            using var read = new MemoryStream();
            await using (var content = await node.OpenAsync(file.Id, 0, file.Bytes, default))
                await (
                    content ?? throw new InvalidDataException($"The file of {file.Bytes} bytes is lost.")
                ).CopyToAsync(read);
            Assert.True(
                FileSite.Content((int)file.Bytes).AsSpan().SequenceEqual(read.ToArray()),
                $"The file of {file.Bytes} bytes has changed."
            );
        }
    }

    public void Dispose()
    {
        (Store as IDisposable)?.Dispose();
        address.Postgres.Dispose();
        if (address.IsPostgres)
            return;
        using var pooled = new SqliteConnection(address.ConnectionString);
        SqliteConnection.ClearPool(pooled);
    }
}
