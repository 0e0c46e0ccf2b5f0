using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Tests.Files;

/// <summary>
/// The room without a node: the code that a node runs for files, on a copy of a SQLite file that a node has left. Files
/// are attached to the messages that this has already. Nothing runs in the background, and nothing warns.
/// </summary>
internal sealed class BareLobby : ILobby
{
    private const int Messages = 40;

    private static readonly Lazy<Task<byte[]>> s_database = new(RecordDatabaseAsync);

    private BareLobby(StoreAddress address) => Files = new RoomFiles(address);

    public RoomFiles Files { get; }

    /// <summary>Takes the steps of <see cref="FilesFeature"/> at a start, and first makes a missing database.</summary>
    public static async Task<BareLobby> OpenAsync(StoreAddress address, FileStoreOptions options, string secret)
    {
        if (!File.Exists(SqliteEngine.PathOf(address)))
            await CopyDatabaseAsync(address);
        await using (var db = await address.OpenAsync(SessionKind.Bulk))
            await (await StoreOrigin.ReadAsync(db, address)).WriteAsync(db, address);
        var lobby = new BareLobby(address);
        var contents = lobby.Files.Contents;
        contents.Stores.Configure(options, null, []);
        (contents.Owners.Secrets, contents.Owners.IsNode) = (secret.Split(','), true);
        foreach (var store in contents.Stores.External)
        {
            store.MayWriteMarker = true;
            await contents.Owners.ClaimAsync();
            await store.ProbeAsync();
            await contents.Locations.RecordAsync(store.Name);
        }

        return lobby;
    }

    public async Task<(string Id, long Seq)> SendAsync(string user, string name, byte[] content)
    {
        var upload = new FileUpload(ILobby.Name, user, name, content.Length);
        var file = (await upload.StoreAsync(Files, new MemoryStream(content), default))!;
        var free = await Files.Contents.Tables.ReadAsync(
            """
            SELECT min(sequence_number) FROM ac_journal
            WHERE persistence_id = 'room/lobby'
                AND sequence_number > (SELECT coalesce(max(message), 1) FROM ac_file WHERE message > 0)
            """,
            row =>
                row.IsDBNull(0)
                    ? throw new InvalidOperationException($"Send at most {Messages} files.")
                    : row.GetInt64(0)
        );
        await Files.Contents.Tables.WriteAsync([Files.Attach(ILobby.Name, free[0], [file])]);
        return (file.Id, free[0]);
    }

    public async Task DeleteAsync(long seq)
    {
        var attached = await Files.Contents.Tables.ReadAsync(
            $"SELECT id FROM ac_file WHERE message = {seq}",
            row => new RoomFile(row.GetString(0), "", "", 0)
        );
        await Files.Contents.Tables.WriteAsync([Files.Delete(ILobby.Name, seq)]);
        await Files.DropAsync(attached);
    }

    public Task<byte[]?> DownloadAsync(string id) =>
        RoomCalls.AwaitReplyAsync(new FileCalls(Files).DownloadAsync(ILobby.Name, id, default), isQuery: true, default);

    public Task StopAsync()
    {
        Files.Dispose();
        return Task.CompletedTask;
    }

    /// <summary>The copy gets an id of its own, as another cluster has.</summary>
    private static async Task CopyDatabaseAsync(StoreAddress address)
    {
        await File.WriteAllBytesAsync(SqliteEngine.PathOf(address), await s_database.Value);
        await using var db = await address.OpenAsync(SessionKind.Bulk);
        await db.RunAsync("PRAGMA journal_mode = WAL; UPDATE ac_cluster SET id = lower(hex(randomblob(16)))");
    }

    private static async Task<byte[]> RecordDatabaseAsync()
    {
        await using var cluster = new TestCluster();
        var node = (await cluster.StartInOrderAsync("node"))[0];
        await node.Rooms.JoinAsync(ILobby.Name, "ann");
        for (var i = 0; i < Messages; i++)
            await node.Rooms.SayAsync(ILobby.Name, "ann", "here");
        await node.StopAsync();
        var copy = Path.Combine(cluster.Folder, "copy.db");
        await using (var db = await StoreLocation.ForSqliteFile(cluster.Store).OpenAsync(SessionKind.Bulk))
            await db.RunAsync("VACUUM INTO @copy", ("copy", copy));
        return await File.ReadAllBytesAsync(copy);
    }
}
