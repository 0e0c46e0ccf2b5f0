using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Demo.Nodes;
using ActorCluster.SignalR;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Connections without sockets join a group of ten and one of all, on nodes in this process; then ten times as many.
/// </summary>
internal static class Memberships
{
    private const int GroupSize = 10;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var links = FreePorts.From(9400, options.Nodes);
        List<IHost> nodes = [];
        try
        {
            foreach (var link in links)
            {
                var builder = Host.CreateEmptyApplicationBuilder(null);
                WebNode.AddBackplane(builder.Services.AddLogging().AddSignalR(), link, links[0]);
                nodes.Add(builder.Build());
                await nodes[^1].StartAsync().ConfigureAwait(false);
            }
            // A hub for each size, so that none finds tables that have grown already.
            await MeasureAsync<WarmUpHub>(nodes, options.Connections, options.Callers).ConfigureAwait(false);
            var few = await MeasureAsync<SmallHub>(nodes, options.Connections, options.Callers).ConfigureAwait(false);
            var many = await MeasureAsync<LargeHub>(nodes, 10 * options.Connections, options.Callers)
                .ConfigureAwait(false);
            return new Figure(
                "backplane-groups",
                many.JoinSeconds / few.JoinSeconds,
                "times the time for ten times the connections"
            )
            {
                More = new Dictionary<string, double>
                {
                    ["join_s"] = few.JoinSeconds,
                    ["tenfold_join_s"] = many.JoinSeconds,
                    ["leave_s"] = few.LeaveSeconds,
                    ["tenfold_leave_s"] = many.LeaveSeconds,
                    ["mb_per_node"] = few.Bytes / 1e6 / nodes.Count,
                    ["tenfold_mb_per_node"] = many.Bytes / 1e6 / nodes.Count,
                },
                Config = new Dictionary<string, JsonNode?>
                {
                    ["nodes"] = options.Nodes,
                    ["connections"] = options.Connections,
                },
            };
        }
        finally
        {
            await Task.WhenAll(nodes.Select(node => node.StopAsync())).ConfigureAwait(false);
            nodes.ForEach(node => node.Dispose());
        }
    }

    private static async Task<(double JoinSeconds, double LeaveSeconds, long Bytes)> MeasureAsync<THub>(
        List<IHost> nodes,
        int count,
        int callers
    )
        where THub : Hub
    {
        var managers = nodes.ConvertAll(node => node.Services.GetRequiredService<HubLifetimeManager<THub>>());
        var protocol = new JsonHubProtocol();
        var connections = Enumerable
            .Range(0, count)
            .Select(number => new HubConnectionContext(
                new DefaultConnectionContext($"{number:x22}"),
                new(),
                NullLoggerFactory.Instance
            )
            {
                Protocol = protocol,
                UserIdentifier = $"user{number}",
            })
            .ToList();
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var joining = await ForAllAsync(expected: count, async (manager, number) =>
            {
                await manager.OnConnectedAsync(connections[number]).ConfigureAwait(false);
                await manager
                    .AddToGroupAsync(connections[number].ConnectionId, $"group{number / GroupSize}")
                    .ConfigureAwait(false);
                await manager.AddToGroupAsync(connections[number].ConnectionId, "all").ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        var bytes = GC.GetTotalMemory(forceFullCollection: true) - before;
        var leaving = await ForAllAsync(expected: 0, (manager, number) =>
                manager.OnDisconnectedAsync(connections[number])
            )
            .ConfigureAwait(false);
        connections.Clear(); // The next measurement continues on this stack.
        return (joining, leaving, bytes);

        async Task<double> ForAllAsync(int expected, Func<HubLifetimeManager<THub>, int, Task> step)
        {
            var clock = Stopwatch.StartNew();
            await Task.WhenAll(
                    Enumerable
                        .Range(0, callers)
                        .Select(async first =>
                        {
                            for (var number = first; number < count; number += callers)
                                await step(managers[number % managers.Count], number).ConfigureAwait(false);
                        })
                )
                .ConfigureAwait(false);
            foreach (var directory in nodes.Select(node => node.Services.GetRequiredService<IHubDirectory<THub>>()))
            {
                while (
                    await directory.CountConnectionsAsync("all").ConfigureAwait(false) is var listed
                    && listed != expected
                )
                {
                    if (clock.Elapsed.TotalMinutes > 10)
                        throw new TimeoutException($"A node lists {listed} connections, not {expected}.");
                    await Task.Delay(5).ConfigureAwait(false);
                }
            }
            return clock.Elapsed.TotalSeconds;
        }
    }

    private sealed class WarmUpHub : Hub;

    private sealed class SmallHub : Hub;

    private sealed class LargeHub : Hub;
}
