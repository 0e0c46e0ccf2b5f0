using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Demo.Checking;
using ActorCluster.Demo.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// How soon the sample's beacon acts elsewhere when its process is killed, and when a user switches it. All nodes act
/// on one pipe, which tells whether two terms overlapped.
/// </summary>
internal static class Controllers
{
    private const string Name = "beacon";
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        await using var sink = await EffectSink.MakeAsync(folder.Path).ConfigureAwait(false);
        var (kills, switches) = (new List<double>(), new List<double>());
        await using (
            var nodes = new NodeSet(
                options.Nodes,
                Servers.Sample,
                folder.Path,
                server?.ConnectionString,
                "--Sample:Beacon",
                sink.Path
            )
        )
        {
            using var http = new HttpClient { Timeout = s_limit };
            for (var run = 0; run < options.Runs; run++)
            {
                await nodes.StartAllAsync(default).ConfigureAwait(false);
                await sink.NextAsync(after: 0).WaitAsync(s_limit).ConfigureAwait(false);
                await Task.Delay(TimeSpan.FromSeconds(1)).ConfigureAwait(false); // Everybody has heard everybody.

                var (holder, term) = await HolderAsync(http, nodes).ConfigureAwait(false);
                var to = (holder + 1) % nodes.Count;
                switches.Add(
                    await UntilNextAsync(sink, term, () => SwitchAsync(http, nodes[run % nodes.Count], nodes[to], term))
                        .ConfigureAwait(false)
                );

                (holder, term) = await HolderAsync(http, nodes).ConfigureAwait(false);
                kills.Add(await UntilNextAsync(sink, term, () => nodes.KillAsync(holder)).ConfigureAwait(false));
                if (!options.Json)
                    Console.Error.WriteLine(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"switched: {switches[^1]:0} ms, killed: {kills[^1]:0} ms"
                        )
                    );
            }
            await nodes.StopAllAsync().ConfigureAwait(false);
        }
        await sink.DisposeAsync().ConfigureAwait(false);
        return new Figure("controller", Window.Median(kills), "ms")
        {
            More = new Dictionary<string, double>
            {
                ["max_ms"] = kills.Max(),
                ["switch_ms"] = Window.Median(switches),
                ["switch_max_ms"] = switches.Max(),
                ["terms"] = sink.Order.Terms,
                ["effects"] = sink.Order.Effects,
                ["overlapping"] = sink.Order.Overlapping,
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["runs"] = options.Runs,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };
    }

    /// <summary>Milliseconds from the cause until the first effect of a later term.</summary>
    private static async Task<double> UntilNextAsync(EffectSink sink, long term, Func<Task> cause)
    {
        var next = sink.NextAsync(after: term);
        var since = Stopwatch.GetTimestamp();
        var seen = next.ContinueWith(_ => Stopwatch.GetElapsedTime(since), TaskScheduler.Default);
        await cause().ConfigureAwait(false);
        return (await seen.WaitAsync(s_limit).ConfigureAwait(false)).TotalMilliseconds;
    }

    private static async Task<(int Holder, long Term)> HolderAsync(HttpClient http, NodeSet nodes)
    {
        for (
            var since = Stopwatch.GetTimestamp();
            Stopwatch.GetElapsedTime(since) < s_limit;
            await Task.Delay(50).ConfigureAwait(false)
        )
        {
            using var status = JsonDocument.Parse(
                await http.GetStringAsync(new Uri(nodes[0].Clients, "/cluster/status")).ConfigureAwait(false)
            );
            if (
                status
                    .RootElement.GetProperty("singletons")
                    .EnumerateArray()
                    .FirstOrDefault(s => s.GetProperty("name").GetString() == Name)
                is not { ValueKind: JsonValueKind.Object } beacon
            )
                continue;
            for (var i = 0; i < nodes.Count; i++)
                if (nodes[i].Name == beacon.GetProperty("holder").GetString())
                    return (i, beacon.GetProperty("term").GetInt64());
        }
        throw new TimeoutException($"Nobody runs the beacon after {s_limit.TotalSeconds} s.");
    }

    private static async Task SwitchAsync(HttpClient http, NodeAddress asked, NodeAddress to, long term)
    {
        using var order = new StringContent(
            $$"""{"to":"{{to.Name}}","term":{{term}}}""",
            Encoding.UTF8,
            "application/json"
        );
        using var answer = await http.PostAsync(
                new Uri(asked.Clients, $"/cluster/singletons/{Name}/switch?user=operator"),
                order
            )
            .ConfigureAwait(false);
        if (!answer.IsSuccessStatusCode)
            throw new InvalidOperationException(
                $"{asked.Name} answered {(int)answer.StatusCode}: {await answer.Content.ReadAsStringAsync().ConfigureAwait(false)}"
            );
    }
}
