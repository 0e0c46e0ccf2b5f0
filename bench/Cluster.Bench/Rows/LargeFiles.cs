using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Demo.Nodes;
using ActorCluster.Files;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// One large file up and down through a node's HTTP API, in turns with the same file to and from its store alone.
/// </summary>
internal static class LargeFiles
{
    public static Task<Figure> FolderAsync(BenchOptions options, TempFolder folder)
    {
        var share = Directory.CreateDirectory(Path.Combine(folder.Path, "share")).FullName;
        return RunAsync("files", options, folder, new() { Folder = share }, new FolderFileStore(share));
    }

    public static async Task<Figure> S3Async(BenchOptions options, TempFolder folder)
    {
        using var server = new SeaweedServer();
        using var store = new S3FileStore(server.OptionsFor(""));
        return await RunAsync("files-s3", options, folder, new() { S3 = server.OptionsFor("") }, store)
            .ConfigureAwait(false);
    }

    private static async Task<Figure> RunAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        FileStoreOptions files,
        IFileStore store
    )
    {
        var bytes = (long)options.Megabytes << 20;
        files.Store = store.Name;
        files.MaxSize = "64 GB";
        string[] settings =
        [
            .. OptionValues.Flatten(files, "Cluster:Files").Select(setting => $"--{setting.Key}={setting.Value}"),
        ];
        await using var nodes = new NodeSet(1, Servers.Sample, folder.Path, null, settings);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        using var http = new HttpClient { Timeout = Timeout.InfiniteTimeSpan };
        http.BaseAddress = new(nodes[0].Clients, "/api/chat/rooms/lobby/");
        (await http.PutAsync(Signed("members/me?"), null).ConfigureAwait(false)).EnsureSuccessStatusCode();
        await ThroughNodeAsync(http, 1 << 20).ConfigureAwait(false);

        using var node = Process.GetProcessById(nodes.ProcessOf(0));
        var before = node.WorkingSet64;
        List<(Speeds Node, Speeds Alone)> turns = [];
        for (var run = 0; run < options.Runs; run++)
            turns.Add(
                (
                    await ThroughNodeAsync(http, bytes).ConfigureAwait(false),
                    await AloneAsync(store, bytes).ConfigureAwait(false)
                )
            );
        node.Refresh();
        return new Figure(name, Window.Median(turns.Select(turn => turn.Node.Up)), "MB/s")
        {
            Yardstick = Window.Median(turns.Select(turn => turn.Alone.Up)),
            Ratio = Window.Median(turns.Select(turn => turn.Node.Up / turn.Alone.Up)),
            More = new Dictionary<string, double>
            {
                ["down"] = Window.Median(turns.Select(turn => turn.Node.Down)),
                ["down_yardstick"] = Window.Median(turns.Select(turn => turn.Alone.Down)),
                ["down_ratio"] = Window.Median(turns.Select(turn => turn.Node.Down / turn.Alone.Down)),
                ["growth_mb"] = (node.PeakWorkingSet64 - before) >> 20,
            },
            Config = new Dictionary<string, JsonNode?> { ["megabytes"] = options.Megabytes, ["runs"] = options.Runs },
        };
    }

    private static Uri Signed(string path) => new($"{path}user=ann", UriKind.Relative);

    private static async Task<Speeds> ThroughNodeAsync(HttpClient http, long bytes)
    {
        var watch = Stopwatch.StartNew();
        using var content = new StreamContent(new Noise(bytes), ForwardStream.PieceBytes)
        {
            Headers = { ContentLength = bytes },
        };
        var id = (await PostAsync(http, "files?filename=large&", content).ConfigureAwait(false))["id"];
        var up = watch.Elapsed;
        using var message = new StringContent(
            $$"""{"text":"here","files":["{{id}}"]}""",
            Encoding.UTF8,
            "application/json"
        );
        await PostAsync(http, "messages?", message).ConfigureAwait(false);
        var down = ReadAsync(bytes, async () =>
            await http.GetStreamAsync(Signed($"files/{id}?")).ConfigureAwait(false)
        );
        return Speeds.Of(bytes, up, await down.ConfigureAwait(false));
    }

    private static async Task<Speeds> AloneAsync(IFileStore store, long bytes)
    {
        var key = Guid.NewGuid().ToString("N");
        var watch = Stopwatch.StartNew();
        await store.WriteAsync(key, new Noise(bytes), bytes, default).ConfigureAwait(false);
        var speeds = Speeds.Of(
            bytes,
            watch.Elapsed,
            await ReadAsync(bytes, () => store.OpenAsync(key, 0, bytes, default)).ConfigureAwait(false)
        );
        await store.DeleteAsync(key, default).ConfigureAwait(false);
        return speeds;
    }

    private static async Task<JsonNode> PostAsync(HttpClient http, string path, HttpContent content)
    {
        using var answer = await http.PostAsync(Signed(path), content).ConfigureAwait(false);
        var body = await answer.Content.ReadAsStringAsync().ConfigureAwait(false);
        return answer.IsSuccessStatusCode ? JsonNode.Parse(body)! : throw new InvalidOperationException(body);
    }

    private static async Task<TimeSpan> ReadAsync(long bytes, Func<Task<Stream?>> open)
    {
        var watch = Stopwatch.StartNew();
        await using var content = await open().ConfigureAwait(false)
            ?? throw new InvalidOperationException("The file is missing.");
        var buffer = new byte[ForwardStream.PieceBytes];
        while (await content.ReadAsync(buffer).ConfigureAwait(false) is > 0 and var read)
            bytes -= read;
        return bytes == 0 ? watch.Elapsed : throw new InvalidOperationException($"The file lacks {bytes} bytes.");
    }

    /// <summary>In megabytes a second.</summary>
    private sealed record Speeds(double Up, double Down)
    {
        public static Speeds Of(long bytes, TimeSpan up, TimeSpan down) =>
            new((bytes >> 20) / up.TotalSeconds, (bytes >> 20) / down.TotalSeconds);
    }

    /// <summary>Bytes that a store cannot compress, at the cost of a copy.</summary>
    private sealed class Noise(long left) : ForwardStream
    {
        private static readonly byte[] s_random = System.Security.Cryptography.RandomNumberGenerator.GetBytes(
            PieceBytes
        );

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var count = (int)Math.Min(left, Math.Min(buffer.Length, s_random.Length));
            s_random.AsMemory(0, count).CopyTo(buffer);
            left -= count;
            return new(count);
        }
    }
}
