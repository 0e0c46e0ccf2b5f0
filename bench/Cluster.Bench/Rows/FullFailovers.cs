using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Demo.Nodes;
using ActorCluster.Events;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Every node has so many active rooms, each with a few messages and a subscriber on a surviving node. One node is
/// killed, and at that moment somebody sends a message to each of its rooms. The figure is the time until the last one
/// is acknowledged.
/// </summary>
internal static class FullFailovers
{
    private const int RoomsPerClient = 50;
    private const int MessagesBefore = 3;

    public static async Task<Figure> RunAsync(string name, BenchOptions options, TempFolder folder, bool onPostgres)
    {
        var runs = new List<Outcome>();
        for (var run = 0; run < options.Runs; run++)
        {
            using var server = onPostgres ? PostgresServer.Durable() : null;
            var data = Directory.CreateDirectory(Path.Combine(folder.Path, $"{run}")).FullName;
            await using var nodes = new NodeSet(
                options.Nodes,
                Servers.Sample,
                data,
                server?.ConnectionString,
                options.Settings
            );
            await nodes.StartAllAsync(default).ConfigureAwait(false);
            var store = server is null
                ? StoreLocation.ForSqliteFile(nodes.StoreFile)
                : new StoreAddress(true, server.ConnectionString, "actorcluster");
            var victim = (options.Kill > 0 ? options.Kill - 1 : run) % options.Nodes;
            runs.Add(await KillAsync(nodes, store, victim, options.Awake!.Value * options.Nodes).ConfigureAwait(false));
            if (!options.Json)
                Console.Error.WriteLine($"{nodes[victim].Name}: {runs[^1]}");
        }
        return new Figure(name, Window.Median(runs.Select(run => run.LastMs)), "ms")
        {
            More = new Dictionary<string, double>
            {
                ["max_ms"] = runs.Max(run => run.LastMs),
                ["first_ms"] = Window.Median(runs.Select(run => run.FirstMs)),
                ["woken"] = Window.Median(runs.Select(run => (double)run.Rooms)),
                ["lost"] = runs.Sum(run => run.Lost),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["runs"] = options.Runs,
                ["awake"] = options.Awake,
                ["store"] = onPostgres ? "postgres" : "sqlite",
            },
        };
    }

    private static async Task<Outcome> KillAsync(NodeSet nodes, StoreAddress store, int victim, int rooms)
    {
        var survivors = Enumerable.Range(0, nodes.Count).Where(node => node != victim).ToList();
        var clients = new List<ManyRooms>();
        try
        {
            foreach (
                var (number, own) in Enumerable
                    .Range(0, rooms)
                    .Select(room => $"room{room}")
                    .Chunk(RoomsPerClient)
                    .Index()
            )
                clients.Add(
                    await ManyRooms
                        .ConnectAsync(nodes[survivors[number % survivors.Count]].Clients, $"user{number}", own)
                        .ConfigureAwait(false)
                );
            await EachAsync(client => client.JoinAsync()).ConfigureAwait(false);
            for (var i = 0; i < MessagesBefore; i++)
                await EachAsync(client => client.SayAsync(static _ => true)).ConfigureAwait(false);
            await nodes.WaitForSpreadAsync(default).ConfigureAwait(false);
            await Task.Delay(TimeSpan.FromSeconds(5)).ConfigureAwait(false); // The table of homes is two seconds behind.
            var shards = await ShardsAsync(store, nodes[victim].Name).ConfigureAwait(false);

            var killed = Stopwatch.GetTimestamp();
            var dying = nodes.KillAsync(victim);
            var answers = (
                await Task.WhenAll(
                        clients.Select(client => client.SayAsync(room => shards.Contains(ChatRoomRegion.ShardOf(room))))
                    )
                    .ConfigureAwait(false)
            )
                .SelectMany(some => some)
                .ToList();
            await dying.ConfigureAwait(false);
            return new Outcome(
                answers.Count,
                Ms(answers.Min(answer => answer.At)),
                Ms(answers.Max(answer => answer.At)),
                answers.Count(answer => answer.Seq != MessagesBefore + 2)
            );

            double Ms(long at) => Math.Round(Stopwatch.GetElapsedTime(killed, at).TotalMilliseconds);
        }
        finally
        {
            foreach (var client in clients)
                client.Dispose();
        }

        Task EachAsync(Func<ManyRooms, Task> act) =>
            Parallel.ForEachAsync(clients, new ParallelOptions { MaxDegreeOfParallelism = 10 }, async (client, _) =>
                await act(client).ConfigureAwait(false)
            );
    }

    private static async Task<HashSet<string>> ShardsAsync(StoreAddress store, string node)
    {
        await using var db = await store.OpenAsync(SessionKind.Bulk).ConfigureAwait(false);
        var homes = await new HomeTable(store, db, HomeTable.Shard).ReadAsync().ConfigureAwait(false);
        return [.. homes.Values.Where(home => home.Node == node).Select(home => home.Name)];
    }

    /// <summary>A room counts as lost if its message does not get the next number.</summary>
    private sealed record Outcome(int Rooms, double FirstMs, double LastMs, int Lost);
}
