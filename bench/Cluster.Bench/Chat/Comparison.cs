using System.Text.Json.Nodes;

namespace ActorCluster.Bench.Chat;

/// <summary>A chat server on several nodes.</summary>
/// <param name="Dialect">What its clients speak.</param>
/// <param name="Nodes">Where they connect.</param>
/// <param name="Processes">All whose CPU time counts for it, beside the clients'.</param>
internal sealed record Side(Dialect Dialect, IReadOnlyList<Uri> Nodes, Func<int[]> Processes);

/// <summary>Starts a chat server, has it used, and stops it.</summary>
internal delegate Task Stage(Func<Side, Task> use);

/// <summary>Measures two chat servers in turns: at full load, at half of their own, and at a light one.</summary>
/// <remarks>Each turn starts its server anew, so that the other side's idle processes cost it nothing.</remarks>
internal static class Comparison
{
    public static async Task<Figure> RunAsync(string name, BenchOptions options, Stage ourStage, Stage theirStage)
    {
        var (ours, theirs) = (new List<Loads>(), new List<Loads>());
        for (var run = 0; run < options.Runs; run++)
        {
            await ourStage(side => MeasureAsync("ours", side, ours)).ConfigureAwait(false);
            if (!options.Alone)
                await theirStage(side => MeasureAsync("peer", side, theirs)).ConfigureAwait(false);
        }
        return Figure.Beside(
            name,
            "deliveries/s",
            ours.ConvertAll(l => l.Full.Window),
            theirs.ConvertAll(l => l.Full.Window)
        ) with
        {
            P50Us = Window.Median(ours.Select(l => l.Half.P50Us)),
            P99Us = Window.Median(ours.Select(l => l.Half.P99Us)),
            More = new Dictionary<string, double>
            {
                ["kept_up"] = ours.Average(l => l.KeptUp),
                ["peer_kept_up"] = theirs.Select(l => l.KeptUp).DefaultIfEmpty().Average(),
                ["cold"] = Window.Median(ours.Select(l => l.Cold)),
                ["peer_cold"] = Window.Median(theirs.Select(l => l.Cold)),
                ["peer_p50_us"] = Window.Median(theirs.Select(l => l.Half.P50Us)),
                ["peer_p99_us"] = Window.Median(theirs.Select(l => l.Half.P99Us)),
                ["peer_cpu_us_per_op"] = Window.Median(theirs.Select(l => l.Full.Window.CpuUsPerOp)),
                ["light_cpu_us_per_op"] = Window.Median(ours.Select(l => l.Light.Window.CpuUsPerOp)),
                ["peer_light_cpu_us_per_op"] = Window.Median(theirs.Select(l => l.Light.Window.CpuUsPerOp)),
                ["light_p50_us"] = Window.Median(ours.Select(l => l.Light.P50Us)),
                ["peer_light_p50_us"] = Window.Median(theirs.Select(l => l.Light.P50Us)),
                ["light_p99_us"] = Window.Median(ours.Select(l => l.Light.P99Us)),
                ["peer_light_p99_us"] = Window.Median(theirs.Select(l => l.Light.P99Us)),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["rooms"] = options.Shape.Rooms,
                ["members"] = options.Shape.Members,
                ["speakers"] = Math.Min(options.Callers, options.Shape.SpeakersMax),
                ["index"] = options.Settings.Length == 0,
                ["runs"] = options.Runs,
            },
        };

        async Task MeasureAsync(string who, Side side, List<Loads> results)
        {
            using var crowd = await Audience.GatherAsync(side.Dialect, side.Nodes, options.Shape).ConfigureAwait(false);
            var cold = await crowd.FloodAsync(options.Callers, options.WarmUpSeconds, []).ConfigureAwait(false);
            var servers = side.Processes();
            var full = await crowd.FloodAsync(options.Callers, options.Seconds, servers).ConfigureAwait(false);
            var half = await crowd.PaceAsync(full.Window.Rate / 2, options.Seconds, servers).ConfigureAwait(false);
            var light = await crowd.PaceAsync(options.Shape.LightLoad, options.Seconds, servers).ConfigureAwait(false);
            if (!options.Json)
                Console.Error.WriteLine($"{who}: {Told(full)}; {Told(half)}; {Told(light)}");
            results.Add(new Loads(cold.Window.Rate, full, half, light));
        }
    }

    private static string Told(Audience.Turn turn) =>
        $"{turn.Window.Rate:0}/s at {turn.Window.CpuUsPerOp:0.0} us (clients {turn.ClientUs:0.0}), {turn.DeliveriesPerFrame:0.00} a frame, "
        + $"p50 {turn.P50Us / 1000:0.00} ms, p99 {turn.P99Us / 1000:0.0} ms{(turn.KeptUp ? "" : ", DID NOT KEEP UP")}";

    private sealed record Loads(double Cold, Audience.Turn Full, Audience.Turn Half, Audience.Turn Light)
    {
        /// <summary>At which share of the three.</summary>
        public double KeptUp => new[] { Full, Half, Light }.Average(turn => turn.KeptUp ? 1 : 0);
    }
}
