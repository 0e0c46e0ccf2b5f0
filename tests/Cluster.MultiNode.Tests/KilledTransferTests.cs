using System.IO.Pipelines;
using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Storage;

namespace ActorCluster.MultiNode.Tests;

/// <summary>Processes that are killed while files are on their way to or from a folder.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Linux)]
public sealed class KilledTransferTests : IAsyncDisposable
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(40);

    private readonly SampleCluster _cluster = new(0);

    private string Share => Directory.CreateDirectory(_cluster.Folder.At("share")).FullName;

    private string[] Objects =>
        [
            .. Directory
                .GetFiles(Share, "*", SearchOption.AllDirectories)
                .Where(file => Path.GetFileName(file).Length == 32),
        ];

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task No_message_loses_its_file_and_the_clean_up_leaves_no_orphan()
    {
        _cluster.Nodes.Add(_cluster.Add("node1", "--Cluster:Files:Folder", Share));
        await _cluster.StartAsync();
        var files = await SendAsync(40);

        string[] move = ["files", "move", "--to", "folder", "--store", _cluster.Store, "--files", $"Folder={Share}"];
        await using (
            var tool = NodeProcess.Start([typeof(Tool).Assembly.Location, .. move], _cluster.Folder.At("move.log"))
        )
        {
            SpinWait.SpinUntil(() => Objects.Length >= 6, s_limit);
            await tool.KillAsync();
        }

        Assert.InRange(Objects.Length, 6, files.Count - 1);
        Assert.Equal(0, await Tool.RunAsync(move, TextWriter.Null, TextWriter.Null));

        await _cluster[0].StopAsync();
        _cluster.Nodes[0] = _cluster.Add("node1", "--Cluster:Files:Folder", Share, "--Cluster:Files:Store", "folder");
        await _cluster.StartAsync();
        await KillInUploadAndDeletionAsync(files[0].Seq);
        await _cluster.StartAsync();
        await TidyLaterAsync();

        Assert.Equal(files.Count - 1, Objects.Length);
        await using var client = await ConnectAsync();
        foreach (var (id, _, content) in files.Skip(1))
        {
            using var read = new MemoryStream();
            await using (var file = await client.OpenFileAsync("lobby", id))
                await file.CopyToAsync(read);
            Assert.True(content.AsSpan().SequenceEqual(read.ToArray()));
        }
    }

    /// <summary>
    /// The share is away at the deletion, so the node dies after the message's commit and before the object is gone.
    /// </summary>
    private async Task KillInUploadAndDeletionAsync(long seq)
    {
        await using var client = await ConnectAsync();
        using var http = new HttpClient();
        var endless = new Pipe();
        using var content = new StreamContent(endless.Reader.AsStream()) { Headers = { ContentLength = 20_000_000 } };
        var before = Objects;
        var upload = http.PostAsync(
            new Uri(_cluster[0].Clients, "/api/chat/rooms/lobby/files?filename=cut&user=ann"),
            content
        );
        await endless.Writer.WriteAsync(new byte[3_000_000]);
        Assert.True(
            SpinWait.SpinUntil(() => Objects.Except(before).Any(file => new FileInfo(file).Length > 0), s_limit)
        );

        Directory.Move(Share, _cluster.Folder.At("away"));
        await client.DeleteAsync("lobby", seq);
        await _cluster[0].KillAsync();
        Directory.Move(_cluster.Folder.At("away"), _cluster.Folder.At("share"));
        await endless.Writer.CompleteAsync();
        await Assert.ThrowsAsync<HttpRequestException>(() => upload);
        Assert.Equal(before.Length + 1, Objects.Length);
    }

    /// <summary>As a node does two days later.</summary>
    private async Task TidyLaterAsync()
    {
        var store = StoreLocation.ForSqliteFile(_cluster.Store);
        using var files = new ChatRooms.RoomFiles(store);
        files.Contents.Stores.Configure(new() { Folder = Share }, null, []);
        files.Contents.Owners.Secrets = [SampleCluster.Secret];
        foreach (var table in (string[])["ac_file", "ac_file_object"])
            await files.Contents.Tables.WriteAsync($"UPDATE {table} SET at = at - 172800000");
        await files.CleanUpAsync();
        Assert.Equal(
            [0],
            await files.Contents.Tables.ReadAsync("SELECT count(*) FROM ac_file_part", row => row.GetInt64(0))
        );
    }

    private async Task<List<(string Id, long Seq, byte[] Content)>> SendAsync(int count)
    {
        await using var client = await ConnectAsync();
        List<(string, long, byte[])> sent = [];
        for (var i = 0; i < count; i++)
        {
            var content = new byte[1_500_000 + i];
            new Random(i).NextBytes(content);
            var file = await client.AttachAsync("lobby", "plan.bin", new MemoryStream(content));
            sent.Add((file.Id, await client.SayAsync("lobby", "", [file]), content));
        }

        return sent;
    }

    private async Task<ClusterClient> ConnectAsync()
    {
        var client = new ClusterClient(new() { Hosts = [_cluster[0].Clients], User = "ann" });
        await client.ConnectAsync();
        await client.JoinAsync("lobby");
        return client;
    }
}
