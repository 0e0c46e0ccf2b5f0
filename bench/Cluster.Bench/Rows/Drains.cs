using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Client;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// What users wait for while a node is emptied: real processes with default settings, and for each of them
/// <c>--rooms</c> rooms with ten members each beside those that are spoken in.
/// </summary>
internal static class Drains
{
    private const int MembersOfEach = 10;

    /// <summary>The longest wait in each room that moves: what 99 of 100 do not exceed.</summary>
    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        await using var servers = await Servers
            .StartAsync(options.Nodes, folder.Path, postgres: null)
            .ConfigureAwait(false);
        var members = await Task.WhenAll(
                Enumerable.Range(0, MembersOfEach * options.Nodes).Select(i => JoinAsync(servers, i, options.Rooms))
            )
            .ConfigureAwait(false);
        var deadline = TimeSpan.FromSeconds(10 * options.Seconds);
        var (waits, seconds) = (new List<double>(), new List<double>());
        for (var run = 0; run < options.Runs; run++)
        {
            var byAge = await servers.ReadyAsync().ConfigureAwait(false);
            var node = byAge[run % byAge.Count];
            servers.Speakers.Mark();
            var started = Stopwatch.GetTimestamp();
            await DrainByDeadlineAsync(servers, node, deadline).ConfigureAwait(false);
            await servers.Nodes.WaitForEmptyAsync(node, default).ConfigureAwait(false);
            seconds.Add(Stopwatch.GetElapsedTime(started).TotalSeconds);
            var waited = await servers.WaitsAsync().ConfigureAwait(false);
            waits.AddRange(waited.TakeLast(waited.Count / options.Nodes)); // So many rooms have moved.
            if (!options.Json)
                Console.Error.WriteLine(
                    $"{servers.Nodes[node].Name}: empty after {seconds[^1]:0.0} s, {waited[^1]:0} ms"
                );
            await servers.Nodes.TakeBackAsync(node, default).ConfigureAwait(false);
        }
        var back = await TakeBackAsync(servers, deadline / 3).ConfigureAwait(false);
        if (!options.Json)
            Console.Error.WriteLine($"taken back half-way: {back:0} ms");
        foreach (var member in members)
            await member.DisposeAsync().ConfigureAwait(false);
        var (lost, errors) = await servers.EndAsync().ConfigureAwait(false);
        return new Figure("drain", waits.Order().ElementAt((int)(0.99 * waits.Count)), "ms")
        {
            More = new Dictionary<string, double>
            {
                ["max_ms"] = waits.Max(),
                ["empty_after_s"] = seconds.Max(),
                ["deadline_s"] = deadline.TotalSeconds,
                ["waits"] = waits.Count,
                ["taken_back_max_ms"] = back,
                ["lost"] = lost,
                ["errors"] = errors,
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["runs"] = options.Runs,
                ["rooms"] = (options.Rooms * options.Nodes) + Servers.SpokenRooms,
                ["members"] = options.Rooms * members.Length,
            },
        };
    }

    private static async Task DrainByDeadlineAsync(Servers servers, int index, TimeSpan deadline)
    {
        var node = servers.Nodes[index];
        using var http = new HttpClient();
        using var order = new StringContent(
            string.Create(CultureInfo.InvariantCulture, $$"""{"within":{{deadline.TotalSeconds}}}"""),
            Encoding.UTF8,
            "application/json"
        );
        using var answer = await http.PostAsync(
                new Uri(node.Clients, $"/cluster/nodes/{node.Name}/drain?user=operator"),
                order
            )
            .ConfigureAwait(false);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>
    /// The longest wait of anybody while a node is emptied, taken back half-way, and gets its share again.
    /// </summary>
    private static async Task<double> TakeBackAsync(Servers servers, TimeSpan halfWay)
    {
        var node = (await servers.ReadyAsync().ConfigureAwait(false))[0];
        servers.Speakers.Mark();
        await servers.Nodes.DrainAsync(node, default).ConfigureAwait(false);
        await Task.Delay(halfWay).ConfigureAwait(false);
        await servers.Nodes.TakeBackAsync(node, default).ConfigureAwait(false);
        await servers.Nodes.WaitForSpreadAsync(default).ConfigureAwait(false);
        return (await servers.WaitsAsync().ConfigureAwait(false))[^1];
    }

    private static async Task<ClusterClient> JoinAsync(Servers servers, int number, int rooms)
    {
        var client = new ClusterClient(
            new ClusterClientOptions
            {
                Hosts = [servers.Nodes[number % servers.Nodes.Count].Clients],
                User = string.Create(CultureInfo.InvariantCulture, $"member{number}"),
            }
        );
        await client.ConnectAsync().ConfigureAwait(false);
        for (var room = 0; room < rooms; room++)
            await client
                .JoinAsync(string.Create(CultureInfo.InvariantCulture, $"room-{number / MembersOfEach}-{room}"))
                .ConfigureAwait(false);
        return client;
    }
}
