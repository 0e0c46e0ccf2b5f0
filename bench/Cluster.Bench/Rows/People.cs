using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>What becomes of those who are connected to a node that is killed.</summary>
internal static class People
{
    private const int Lost = 20_000;
    private const int Kept = 1_000;
    private const int Clients = 1_000;
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(60);

    /// <summary>
    /// From the kill until presence is exact again: without those of the dead node, and with all others.
    /// </summary>
    public static async Task<Figure> GoneAsync(BenchOptions options, TempFolder folder)
    {
        await using var node = await BenchNode.StartAsync("node1", folder.Path, null).ConfigureAwait(false);
        await using var third = await PeerProcess.StartAsync("node3", folder.Path).ConfigureAwait(false);
        string[] kept =
        [
            .. Enumerable.Range(0, Kept).Select(i => PeerProcess.UserOf("node1", i)).Order(StringComparer.Ordinal),
        ];
        foreach (var user in kept)
            node.Presence.Hold(user);
        var (seconds, wrong) = (new List<double>(), 0);
        for (var run = 0; run < options.Runs; run++)
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"lost{run}");
            await using var victim = await PeerProcess.StartAsync(name, folder.Path, Lost).ConfigureAwait(false);
            string[] all = [.. kept, .. Enumerable.Range(0, Lost).Select(i => PeerProcess.UserOf(name, i))];
            await UntilAsync(online => online.Count == all.Length).ConfigureAwait(false);
            victim.Kill();
            var killed = Stopwatch.GetTimestamp();
            await UntilAsync(online =>
                {
                    if (kept.Except(online).Any())
                        wrong++; // Who is there must never seem gone.
                    return online.SequenceEqual(kept);
                })
                .ConfigureAwait(false);
            seconds.Add(Stopwatch.GetElapsedTime(killed).TotalSeconds);
            if (!options.Json)
                Console.Error.WriteLine($"{name}: exact after {seconds[^1]:0.00} s");

            async Task UntilAsync(Func<IReadOnlyList<string>, bool> isSo)
            {
                var since = Stopwatch.GetTimestamp();
                while (!isSo(await node.Presence.OnlineAsync(all).ConfigureAwait(false)))
                {
                    if (Stopwatch.GetElapsedTime(since) > s_limit)
                        throw new TimeoutException($"Presence is not exact after {s_limit.TotalSeconds} s.");
                    await Task.Delay(20).ConfigureAwait(false);
                }
            }
        }
        return new Figure("presence", Window.Median(seconds), "s")
        {
            More = new Dictionary<string, double> { ["max_s"] = seconds.Max(), ["seemed_gone"] = wrong },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = 3,
                ["runs"] = options.Runs,
                ["lost"] = Lost,
                ["kept"] = Kept,
            },
        };
    }

    /// <summary>From the kill until the last client of the node is welcomed by another one.</summary>
    public static async Task<Figure> ReturnAsync(BenchOptions options, TempFolder folder)
    {
        await using var nodes = new NodeSet(options.Nodes, Servers.Sample, folder.Path);
        var (seconds, refused, fewestLost) = (new List<double>(), 0, Clients);
        for (var run = 0; run < options.Runs; run++)
        {
            await nodes.StartAllAsync(default).ConfigureAwait(false);
            var victim = run % options.Nodes;
            var (back, killed) = (new List<TimeSpan>(), 0L);
            var clients = await Task.WhenAll(Enumerable.Range(0, Clients).Select(ConnectAsync)).ConfigureAwait(false);

            // On a busy machine, a first attempt can time out, and that client is then on another node.
            var lost = clients.Count(client => client.Node == nodes[victim].Name);
            fewestLost = Math.Min(fewestLost, lost);
            killed = Stopwatch.GetTimestamp();
            await nodes.KillAsync(victim).ConfigureAwait(false);
            while (CountBack() < lost)
            {
                if (Stopwatch.GetElapsedTime(killed) > s_limit)
                    throw new TimeoutException(
                        $"{CountBack()} of {lost} clients are back after {s_limit.TotalSeconds} s."
                    );
                await Task.Delay(10).ConfigureAwait(false);
            }
            seconds.Add(back.Max().TotalSeconds);
            if (!options.Json)
                Console.Error.WriteLine(
                    $"{nodes[victim].Name}: the first is back after {back.Min().TotalSeconds:0.00} s, "
                        + $"half of them after {back.Order().ElementAt(lost / 2).TotalSeconds:0.00} s, "
                        + $"all after {seconds[^1]:0.00} s"
                );
            foreach (var client in clients)
                await client.DisposeAsync().ConfigureAwait(false);

            int CountBack()
            {
                lock (back)
                    return back.Count;
            }

            async Task<ClusterClient> ConnectAsync(int number)
            {
                var client = new ClusterClient(
                    new ClusterClientOptions
                    {
                        Hosts =
                        [
                            .. Enumerable
                                .Range(0, options.Nodes)
                                .Select(n => nodes[(victim + n) % options.Nodes].Clients),
                        ],
                        User = string.Create(CultureInfo.InvariantCulture, $"user{number}"),
                    }
                );
                await client.ConnectAsync().ConfigureAwait(false);
                client.ConnectionChanged += change =>
                {
                    if (change is ConnectionChange.AttemptFailed failed && failed.Host != nodes[victim].Clients)
                        Interlocked.Increment(ref refused);
                    if (change is not ConnectionChange.Connected)
                        return;
                    lock (back)
                        back.Add(Stopwatch.GetElapsedTime(killed));
                };
                return client;
            }
        }
        return new Figure("return", Window.Median(seconds), "s")
        {
            More = new Dictionary<string, double> { ["max_s"] = seconds.Max(), ["refused"] = refused },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["runs"] = options.Runs,
                ["clients"] = fewestLost,
            },
        };
    }
}
