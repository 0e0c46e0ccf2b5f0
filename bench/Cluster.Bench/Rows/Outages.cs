using System.Text.Json.Nodes;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// What users wait for when a node of the sample server dies, stops or comes: real processes with default settings,
/// called over their gateways.
/// </summary>
internal static class Outages
{
    /// <summary>From SIGKILL of one node until every room answers.</summary>
    public static Task<Figure> FailoverAsync(BenchOptions options, TempFolder folder) =>
        options.Awake is null
            ? RunAsync("failover", options, folder, null, KillAsync, Window.Median)
            : FullFailovers.RunAsync("failover", options, folder, onPostgres: false);

    public static Task<Figure> FailoverPostgresAsync(BenchOptions options, TempFolder folder) =>
        options.Awake is null
            ? OnPostgresAsync("failover-postgres", options, folder, KillAsync)
            : FullFailovers.RunAsync("failover-postgres", options, folder, onPostgres: true);

    /// <summary>
    /// The same while another node is frozen, since the same moment. Its own users do not count: their clients find out
    /// in their own time. At least three nodes run, so that one is left to reply.
    /// </summary>
    public static Task<Figure> FailoverFrozenAsync(BenchOptions options, TempFolder folder) =>
        OnPostgresAsync(
            "failover-frozen",
            options with
            {
                Nodes = Math.Max(3, options.Nodes),
            },
            folder,
            async (servers, victim) =>
            {
                var frozen = Enumerable
                    .Range(0, servers.Nodes.Count)
                    .Where(n => n != victim)
                    .MinBy(n => servers.Speakers.CountAt(servers.Nodes[n].Name));
                servers.Speakers.Mark(except: servers.Nodes[frozen].Name);
                servers.Nodes.Freeze(frozen);
                await servers.Nodes.KillAsync(victim).ConfigureAwait(false);
                var waits = await servers.WaitsAsync().ConfigureAwait(false);
                await servers.Nodes.ThawAsync(frozen, default).ConfigureAwait(false);
                return [waits[^1]];
            }
        );

    /// <summary>The longest wait of any call while a node stops in good order.</summary>
    public static Task<Figure> StopAsync(BenchOptions options, TempFolder folder) =>
        RunAsync(
            "stop",
            options,
            folder,
            null,
            async (servers, victim) =>
            {
                servers.Speakers.Mark();
                if (await servers.Nodes.StopAsync(victim).ConfigureAwait(false) is { } fault)
                    throw new InvalidOperationException(fault);
                return [(await servers.WaitsAsync().ConfigureAwait(false))[^1]];
            },
            waits => waits.Max()
        );

    /// <summary>
    /// The longest wait in each room that is spoken in while it moves to a node which has just come: what 99 of 100 do
    /// not exceed.
    /// </summary>
    public static Task<Figure> MoveAsync(BenchOptions options, TempFolder folder) =>
        RunAsync(
            "move",
            options,
            folder,
            null,
            async (servers, comes) =>
            {
                if (await servers.Nodes.StopAsync(comes).ConfigureAwait(false) is { } fault)
                    throw new InvalidOperationException(fault);
                await servers.Nodes.StartAsync(comes, default).ConfigureAwait(false);
                servers.Speakers.Mark();
                await servers.Nodes.WaitForSpreadAsync(default).ConfigureAwait(false);
                var waits = await servers.WaitsAsync().ConfigureAwait(false);
                return [.. waits.TakeLast(waits.Count / options.Nodes)]; // So many rooms have moved.
            },
            waits => waits.Order().ElementAt((int)(0.99 * waits.Count))
        );

    private static async Task<IReadOnlyList<double>> KillAsync(Servers servers, int victim)
    {
        servers.Speakers.Mark();
        await servers.Nodes.KillAsync(victim).ConfigureAwait(false);
        return [(await servers.WaitsAsync().ConfigureAwait(false))[^1]];
    }

    private static async Task<Figure> OnPostgresAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        Func<Servers, int, Task<IReadOnlyList<double>>> disturb
    )
    {
        using var server = PostgresServer.Durable();
        return await RunAsync(name, options, folder, server.ConnectionString, disturb, Window.Median)
            .ConfigureAwait(false);
    }

    /// <param name="name">Of the row.</param>
    /// <param name="options">How often, and to whom.</param>
    /// <param name="folder">For store and logs.</param>
    /// <param name="postgres">The store, if it is no file.</param>
    /// <param name="disturb">
    /// Does it to a node, given by its index, and returns the longest wait, or that of each room concerned, in
    /// milliseconds.
    /// </param>
    /// <param name="sum">One figure for all runs.</param>
    private static async Task<Figure> RunAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        string? postgres,
        Func<Servers, int, Task<IReadOnlyList<double>>> disturb,
        Func<IReadOnlyList<double>, double> sum
    )
    {
        await using var servers = await Servers.StartAsync(options.Nodes, folder.Path, postgres).ConfigureAwait(false);
        var waits = new List<double>();
        for (var run = 0; run < options.Runs; run++)
        {
            await servers.Nodes.StartAllAsync(default).ConfigureAwait(false);
            var byAge = await servers.ReadyAsync().ConfigureAwait(false);
            var victim = byAge[(options.Kill > 0 ? options.Kill - 1 : run) % byAge.Count];
            var waited = await disturb(servers, victim).ConfigureAwait(false);
            waits.AddRange(waited);
            if (!options.Json)
                Console.Error.WriteLine(
                    $"{servers.Nodes[victim].Name}, {(victim == byAge[0] ? "the oldest" : "not the oldest")}: {waited[^1]:0} ms"
                );
        }
        var (lost, errors) = await servers.EndAsync().ConfigureAwait(false);
        double? peer = options.Peer
            ? await PlainCluster.KillAsync(options.Nodes, Math.Max(0, options.Kill - 1)).ConfigureAwait(false)
            : null;
        return new Figure(name, sum(waits), "ms")
        {
            Yardstick = peer,
            Ratio = sum(waits) / peer,
            More = new Dictionary<string, double>
            {
                ["max_ms"] = waits.Max(),
                ["lost"] = lost,
                ["errors"] = errors,
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["runs"] = options.Runs,
                ["rooms"] = Servers.SpokenRooms,
                ["store"] = postgres is null ? "sqlite" : "postgres",
            },
        };
    }
}
