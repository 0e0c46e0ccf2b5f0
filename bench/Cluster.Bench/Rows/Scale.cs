using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Demo.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>What more nodes cost.</summary>
internal static class Scale
{
    /// <summary>What each of many servers costs while nobody is there.</summary>
    public static async Task<Figure> NodesAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        var started = Stopwatch.GetTimestamp();
        await using var nodes = new NodeSet(options.Nodes, Servers.Sample, folder.Path, server.ConnectionString);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        var ready = Stopwatch.GetElapsedTime(started).TotalSeconds;
        await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false); // What is done once after a start is no cost of being there.

        var processes = Enumerable.Range(0, options.Nodes).Select(nodes.ProcessOf).ToArray();
        var idle = Window.Open(processes);
        await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false);
        var window = idle(options.Nodes);
        return new Figure(
            "nodes",
            window.CpuSeconds / window.Seconds / options.Nodes * 100,
            "% of a core, a node that idles"
        )
        {
            Steal = window.Steal,
            More = new Dictionary<string, double>
            {
                ["memory_mb"] = processes.Average(Megabytes),
                ["ready_s"] = ready / options.Nodes,
                ["store_connections"] =
                    (
                        Convert.ToDouble(
                            server.Execute(
                                "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'"
                            ),
                            CultureInfo.InvariantCulture
                        ) - 1
                    ) / options.Nodes,
                ["store_transactions"] =
                    await TransactionsAsync(server, options.Seconds).ConfigureAwait(false) / options.Nodes,
            },
            Config = new Dictionary<string, JsonNode?> { ["nodes"] = options.Nodes, ["store"] = "postgres" },
        };
    }

    public static double Megabytes(int process)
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

        double Committed() =>
            Convert.ToDouble(
                server.Execute("SELECT xact_commit FROM pg_stat_database WHERE datname = 'postgres'"),
                CultureInfo.InvariantCulture
            );
    }
}
