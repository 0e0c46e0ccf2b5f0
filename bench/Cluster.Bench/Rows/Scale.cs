using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Demo.Nodes;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>What more nodes and more rooms cost, and how long it takes with them.</summary>
internal static class Scale
{
    /// <summary>One room of so many is woken.</summary>
    private const int OneOf = 10;

    /// <summary>What each of many servers costs while nobody is there.</summary>
    public static async Task<Figure> NodesAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        var started = Stopwatch.GetTimestamp();
        await using var nodes = new NodeSet(options.Nodes, Path.Combine(AppContext.BaseDirectory, "Cluster.Sample.dll"), folder.Path, server.ConnectionString);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        var ready = Stopwatch.GetElapsedTime(started).TotalSeconds;
        await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false); // What is done once after a start is no cost of being there.

        var processes = Enumerable.Range(0, options.Nodes).Select(nodes.ProcessOf).ToArray();
        var idle = Window.Open(processes);
        await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false);
        var window = idle(options.Nodes);
        return new Figure("nodes", window.CpuSeconds / window.Seconds / options.Nodes * 100, "% of a core, a node that idles")
        {
            Steal = window.Steal,
            More = new Dictionary<string, double>
            {
                ["memory_mb"] = processes.Average(Megabytes),
                ["ready_s"] = ready / options.Nodes,
                ["store_connections"] = (Convert.ToDouble(server.Execute("SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'"), CultureInfo.InvariantCulture) - 1) / options.Nodes,
                ["store_transactions"] = await TransactionsAsync(server, options.Seconds).ConfigureAwait(false) / options.Nodes,
            },
            Config = new Dictionary<string, JsonNode?> { ["nodes"] = options.Nodes, ["store"] = "postgres" },
        };
    }

    /// <summary>Rooms that sleep in the store: until one of them answers, while more and more of them wake; and what each takes that is awake.</summary>
    public static async Task<Figure> RoomsAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        StoreAddress store;
        await using (var first = await BenchNode.StartAsync("bench", folder.Path, server?.ConnectionString).ConfigureAwait(false))
        {
            await first.Rooms.JoinAsync(Name(0), "ann").ConfigureAwait(false);
            store = first.Store;
        }
        await CopyRoomAsync(store, options.Rooms - 1).ConfigureAwait(false);

        var started = Stopwatch.GetTimestamp();
        await using var node = await BenchNode.StartAsync("bench", folder.Path, server?.ConnectionString).ConfigureAwait(false);
        var ready = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var (waking, before, woken) = (new Latencies(), GC.GetTotalMemory(forceFullCollection: true), Math.Max(1, options.Rooms / OneOf));
        started = Stopwatch.GetTimestamp();
        await EachAsync(woken, Math.Min(64, options.Callers), async i =>
        {
            var asked = Stopwatch.GetTimestamp();
            if (await node.Rooms.SayAsync(Name(i * OneOf), "ann", "Is anybody here?").ConfigureAwait(false) is { Seq: not 2 } odd) throw new InvalidOperationException($"A room answers {odd}.");
            lock (waking) waking.Add(Stopwatch.GetTimestamp() - asked);
        }).ConfigureAwait(false);
        var rate = woken / Stopwatch.GetElapsedTime(started).TotalSeconds;
        return new Figure("rooms", rate, "rooms woken/s")
        {
            P50Us = Latencies.Percentile([waking], 0.5),
            P99Us = Latencies.Percentile([waking], 0.99),
            More = new Dictionary<string, double> { ["kilobytes_awake"] = (GC.GetTotalMemory(forceFullCollection: true) - before) / 1000.0 / woken, ["ready_s"] = ready },
            Config = new Dictionary<string, JsonNode?> { ["rooms"] = options.Rooms, ["woken"] = woken, ["callers"] = Math.Min(64, options.Callers), ["store"] = server is null ? "sqlite" : "postgres" },
        };
    }

    /// <summary>Made one by one, they would all be awake.</summary>
    public static async Task CopyRoomAsync(StoreAddress store, int copies)
    {
        using var whole = await WholeStore.OpenAsync(store, writes: true).ConfigureAwait(false);
        foreach (var (table, id, rest) in new[] { ("ac_journal", "persistence_id", "sequence_number, deleted, created, identifier, manifest, message"), ("ac_member", "room", "user_name, since, role, read_to") })
        {
            await whole.Db.RunAsync($"""
                WITH RECURSIVE copy(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copy WHERE n < {copies})
                INSERT INTO {store.Table(table)}({id}, {rest}) SELECT 'room/room' || n, {rest} FROM copy, {store.Table(table)} WHERE {id} = 'room/room0'
                """).ConfigureAwait(false);
        }
    }

    private static string Name(int room) => string.Create(CultureInfo.InvariantCulture, $"room{room}");

    private static Task EachAsync(int count, int callers, Func<int, Task> act) =>
        Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = callers }, async (i, _) => await act(i).ConfigureAwait(false));

    private static double Megabytes(int process)
    {
        using var running = Process.GetProcessById(process);
        return running.WorkingSet64 / 1e6;
    }

    /// <summary>A second.</summary>
    private static async Task<double> TransactionsAsync(PostgresServer server, double seconds)
    {
        var before = Committed();
        await Task.Delay(TimeSpan.FromSeconds(seconds)).ConfigureAwait(false);
        return (Committed() - before) / seconds;

        double Committed() => Convert.ToDouble(server.Execute("SELECT xact_commit FROM pg_stat_database WHERE datname = 'postgres'"), CultureInfo.InvariantCulture);
    }
}
