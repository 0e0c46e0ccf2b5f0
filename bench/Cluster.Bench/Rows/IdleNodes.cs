using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>The CPU time of a server whose users have talked in some rooms, and have then disconnected.</summary>
internal static class IdleNodes
{
    private const string WakeUpsField = "voluntary_ctxt_switches:";

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var database = options.Postgres ? PostgresServer.Durable() : null;
        await using var servers = await Servers
            .StartAsync(options.Nodes, folder.Path, database?.ConnectionString)
            .ConfigureAwait(false);
        await servers.ReadyAsync().ConfigureAwait(false);
        await servers.Speakers.DisposeAsync().ConfigureAwait(false);
        await Task.Delay(TimeSpan.FromSeconds(options.WarmUpSeconds)).ConfigureAwait(false);

        var processes = Enumerable.Range(0, options.Nodes).Select(servers.Nodes.ProcessOf).ToList();
        var shares = new List<double>();
        var wakeUps = new List<double>();
        for (var run = 0; run < options.Runs; run++)
        {
            var cpuBefore = processes.Sum(CpuSeconds);
            var wakeUpsBefore = WakeUps(processes);
            var began = Stopwatch.GetTimestamp();
            await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false);
            var nodeSeconds = options.Nodes * Stopwatch.GetElapsedTime(began).TotalSeconds;
            shares.Add(100 * (processes.Sum(CpuSeconds) - cpuBefore) / nodeSeconds);
            var woken = WakeUps(processes)
                .Sum(thread => Math.Max(0, thread.Value - wakeUpsBefore.GetValueOrDefault(thread.Key)));
            wakeUps.Add(woken / nodeSeconds);
        }

        // The mean, because work that is done every few seconds would miss the median window.
        return new Figure("idle-node", shares.Average(), "% of a core")
        {
            More = new Dictionary<string, double> { ["wake_ups"] = Window.Median(wakeUps) },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["warm_up"] = options.WarmUpSeconds,
                ["store"] = database is null ? "sqlite" : "postgres",
            },
        };
    }

    private static double CpuSeconds(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.TotalProcessorTime.TotalSeconds;
    }

    /// <summary>How often each thread has gone to sleep; empty where the system does not tell.</summary>
    private static Dictionary<string, long> WakeUps(List<int> processes) =>
        processes
            .Select(id => string.Create(CultureInfo.InvariantCulture, $"/proc/{id}/task"))
            .Where(Directory.Exists)
            .SelectMany(Directory.EnumerateDirectories)
            .ToDictionary(thread => thread, WakeUpsOfThread);

    private static long WakeUpsOfThread(string folder)
    {
        try
        {
            var line = File.ReadLines(Path.Combine(folder, "status"))
                .First(line => line.StartsWith(WakeUpsField, StringComparison.Ordinal));
            return long.Parse(line.AsSpan(WakeUpsField.Length), CultureInfo.InvariantCulture);
        }
        catch (IOException)
        {
            return 0; // It has ended.
        }
    }
}
