using System.Text.Json.Nodes;
using ActorCluster.Bench.Chat;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Demo.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>Chat as its users feel it, in turns with SignalR over Redis on as many nodes: at full load, at half of one's own, and at a light one.</summary>
internal static class Chats
{
    private const int LightLoad = 20_000;

    /// <summary>The peer stores nothing.</summary>
    public static Task<Figure> SqliteAsync(BenchOptions options, TempFolder folder) => RunAsync("chat", options, folder, null);

    /// <summary>The peer inserts a row for each message.</summary>
    public static async Task<Figure> PostgresAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        server.Execute("CREATE TABLE said(id bigint GENERATED ALWAYS AS IDENTITY, room text, name text, text text, PRIMARY KEY(room, id))");
        return await RunAsync("chat-postgres", options, folder, server).ConfigureAwait(false);
    }

    private static async Task<Figure> RunAsync(string name, BenchOptions options, TempFolder folder, PostgresServer? store)
    {
        await using var nodes = new NodeSet(options.Nodes, Path.Combine(AppContext.BaseDirectory, "Cluster.Sample.dll"), folder.Path, store?.ConnectionString);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        using var peers = new Children();
        var (redis, hubs, all) = (await peers.StartRedisAsync(folder.Path).ConfigureAwait(false), new List<Uri>(), Enumerable.Range(0, options.Nodes).ToList());
        foreach (var _ in all) hubs.Add(new Uri(await peers.StartAsync(WebNode.Command, redis, store?.ConnectionString ?? "").ConfigureAwait(false)));
        using var ourCrowd = await Audience.GatherAsync(Dialect.Ours, all.ConvertAll(i => nodes[i].Clients)).ConfigureAwait(false);
        using var theirCrowd = await Audience.GatherAsync(Dialect.SignalR, hubs).ConfigureAwait(false);
        foreach (var crowd in (Audience[])[ourCrowd, theirCrowd]) await crowd.FloodAsync(options.Callers, options.WarmUpSeconds, []).ConfigureAwait(false);

        var (ours, theirs) = (new List<Loads>(), new List<Loads>());
        for (var run = 0; run < options.Runs; run++)
        {
            ours.Add(await MeasureAsync("ours", ourCrowd, [.. all.Select(nodes.ProcessOf)]).ConfigureAwait(false));
            theirs.Add(await MeasureAsync("peer", theirCrowd, peers.Ids).ConfigureAwait(false));
        }
        return Figure.Beside(name, "deliveries/s", ours.ConvertAll(l => l.Full.Window), theirs.ConvertAll(l => l.Full.Window)) with
        {
            P50Us = Window.Median(ours.Select(l => l.Half.P50Us)),
            P99Us = Window.Median(ours.Select(l => l.Half.P99Us)),
            More = new Dictionary<string, double>
            {
                ["peer_cpu_us_per_op"] = Window.Median(theirs.Select(l => l.Full.Window.CpuUsPerOp)),
                ["light_cpu_us_per_op"] = Window.Median(ours.Select(l => l.Light.Window.CpuUsPerOp)),
                ["peer_light_cpu_us_per_op"] = Window.Median(theirs.Select(l => l.Light.Window.CpuUsPerOp)),
                ["light_p99_us"] = Window.Median(ours.Select(l => l.Light.P99Us)),
                ["peer_light_p99_us"] = Window.Median(theirs.Select(l => l.Light.P99Us)),
            },
            Config = new Dictionary<string, JsonNode?> { ["nodes"] = options.Nodes, ["rooms"] = Audience.Rooms, ["members"] = Audience.Members, ["speakers"] = options.Callers, ["runs"] = options.Runs },
        };

        async Task<Loads> MeasureAsync(string who, Audience crowd, int[] servers)
        {
            servers = [.. servers, .. store?.Execute("SELECT array_agg(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()") as int[] ?? []];
            var full = await crowd.FloodAsync(options.Callers, options.Seconds, servers).ConfigureAwait(false);
            var half = await crowd.PaceAsync(full.Window.Rate / 2, options.Seconds, servers).ConfigureAwait(false);
            var light = await crowd.PaceAsync(LightLoad, options.Seconds, servers).ConfigureAwait(false);
            if (!options.Json) Console.Error.WriteLine($"{who}: {Told(full)}; {Told(half)}; {Told(light)}");
            return new Loads(full, half, light);
        }
    }

    private static string Told(Audience.Turn turn) => $"{turn.Window.Rate:0}/s at {turn.Window.CpuUsPerOp:0.0} us (clients {turn.ClientUs:0.0}), p99 {turn.P99Us / 1000:0.0} ms";

    private sealed record Loads(Audience.Turn Full, Audience.Turn Half, Audience.Turn Light);
}
