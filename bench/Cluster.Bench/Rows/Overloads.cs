using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Chat;
using ActorCluster.Demo.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Clients in small rooms send twice what the nodes can carry, and wait for nothing. The figure is the time from the
/// end of that load until a light load has its former latency again.
/// </summary>
internal static class Overloads
{
    private const double LookSeconds = 0.5;
    private const int LooksMax = 60;

    /// <summary>One thread falls behind beside busy servers, by half a minute in five minutes.</summary>
    private const int Senders = 3;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        await using var nodes = new NodeSet(
            options.Nodes,
            Servers.Sample,
            folder.Path,
            server?.ConnectionString,
            options.Settings
        );
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        var all = Enumerable.Range(0, options.Nodes).ToList();
        using var crowd = await Audience
            .GatherAsync(Dialect.Ours, all.ConvertAll(i => nodes[i].Clients), Shape.Small)
            .ConfigureAwait(false);
        await crowd.FloodAsync(options.Callers, options.WarmUpSeconds, []).ConfigureAwait(false);
        var carried = (await crowd.FloodAsync(options.Callers, Math.Min(5, options.Seconds), []).ConfigureAwait(false))
            .Window
            .Rate;
        var usual = await crowd
            .PaceAsync(Shape.Small.LightLoad, Math.Min(3, options.Seconds), [])
            .ConfigureAwait(false);
        var incarnations = await nodes.IncarnationsAsync(default).ConfigureAwait(false);

        var memory = new List<double> { Megabytes() };
        var began = Stopwatch.GetTimestamp();
        var loading = crowd.PaceAsync(2 * carried, options.Seconds, [], Senders);
        while (await Task.WhenAny(loading, Task.Delay(500)).ConfigureAwait(false) != loading)
            memory.Add(Megabytes());
        var load = await loading.ConfigureAwait(false);
        var drained = Stopwatch.GetElapsedTime(began).TotalSeconds - options.Seconds;
        var looks = 0;
        while (
            !IsUsual(await crowd.PaceAsync(Shape.Small.LightLoad, LookSeconds, []).ConfigureAwait(false))
            && ++looks < LooksMax
        ) { }
        var recovered = Stopwatch.GetElapsedTime(began).TotalSeconds - options.Seconds - LookSeconds;

        return new Figure("overload", 1_000 * recovered, "ms")
        {
            P50Us = load.P50Us,
            P99Us = load.P99Us,
            Steal = load.Window.Steal,
            More = new Dictionary<string, double>
            {
                ["recovered"] = looks < LooksMax ? 1 : 0,
                ["drained_ms"] = 1_000 * drained,
                ["carried"] = carried / Shape.Small.Members,
                ["offered"] = load.Said / options.Seconds,
                ["sender_delay_us"] = load.SenderDelayUs,
                ["delivered"] = load.Window.Rate / Shape.Small.Members,
                ["busy"] = load.Busy,
                ["other_errors"] = load.Failed,
                ["downed"] = incarnations.Except(await nodes.IncarnationsAsync(default).ConfigureAwait(false)).Count(),
                ["memory_before_mb"] = memory[0],
                ["memory_first_half_mb"] = memory.Take((memory.Count + 1) / 2).Max(),
                ["memory_second_half_mb"] = memory.Skip(memory.Count / 2).Max(),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["seconds"] = options.Seconds,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };

        bool IsUsual(Audience.Turn turn)
        {
            if (!options.Json)
                Console.Error.WriteLine($"after the load: {Told(turn)}; before: {Told(usual)}");
            return turn.KeptUp && turn.P50Us <= 2 * usual.P50Us && turn.P99Us <= Math.Max(3 * usual.P99Us, 50_000);
        }

        static string Told(Audience.Turn turn) => $"p50 {turn.P50Us / 1000:0.0} ms, p99 {turn.P99Us / 1000:0.0} ms";

        double Megabytes() => all.Max(node => Scale.Megabytes(nodes.ProcessOf(node)));
    }
}
