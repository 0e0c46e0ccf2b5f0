using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Chat;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// By how much a server's resident memory grows for each further client who is in a room of a hundred and says nothing.
/// No collection is forced.
/// </summary>
internal static class IdleClients
{
    private const int ClientsMax = 15_000;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var clients = Math.Clamp(options.Rooms * Shape.Medium.Members, 5 * Shape.Medium.Members, ClientsMax);
        var (ours, bare, hub) = (new List<double>(), new List<double>(), new List<double>());
        for (var run = 0; run < options.Runs; run++)
        {
            await using (
                var nodes = new NodeSet(
                    1,
                    Servers.Sample,
                    Directory.CreateDirectory(Path.Combine(folder.Path, $"{run}")).FullName
                )
            )
            {
                await nodes.StartAllAsync(default).ConfigureAwait(false);
                ours.Add(
                    await BytesAsync(Dialect.Ours, nodes[0].Clients, nodes.ProcessOf(0), clients).ConfigureAwait(false)
                );
            }
            foreach (
                var (dialect, figures) in ((Dialect, List<double>)[])[(Dialect.Bare, bare), (Dialect.SignalR, hub)]
            )
            {
                using var peer = new Children();
                figures.Add(
                    await BytesAsync(
                            dialect,
                            new Uri(await peer.StartAsync(WebNode.Command, "", "").ConfigureAwait(false)),
                            peer.Ids[0],
                            clients
                        )
                        .ConfigureAwait(false)
                );
            }
        }
        return new Figure("idle-client", Window.Median(ours), "bytes")
        {
            Yardstick = Window.Median(bare),
            Ratio = Window.Median(ours) / Window.Median(bare),
            More = new Dictionary<string, double> { ["signalr"] = Window.Median(hub) },
            Config = new Dictionary<string, JsonNode?> { ["clients"] = clients, ["runs"] = options.Runs },
        };
    }

    private static async Task<double> BytesAsync(Dialect dialect, Uri node, int server, int clients)
    {
        var sockets = new ConcurrentBag<WebSocket>();
        var first = Shape.Medium.Members; // They pay for what is made once.
        var (before, after) = (
            await ResidentWithAsync(first).ConfigureAwait(false),
            await ResidentWithAsync(clients).ConfigureAwait(false)
        );
        foreach (var socket in sockets)
            socket.Dispose();
        return (after - before) / (double)(clients - first);

        async Task<long> ResidentWithAsync(int count)
        {
            await Parallel
                .ForAsync(sockets.Count, count, new ParallelOptions { MaxDegreeOfParallelism = 50 }, async (i, _) =>
                    sockets.Add(
                        await dialect
                            .ConnectAsync(node, $"user{i}", $"room{i / Shape.Medium.Members}")
                            .ConfigureAwait(false)
                    )
                )
                .ConfigureAwait(false);
            using var process = Process.GetProcessById(server);
            return process.WorkingSet64;
        }
    }
}
