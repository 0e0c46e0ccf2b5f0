using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Office;

namespace ActorCluster.Bench.Rows;

/// <summary>The CPU time of servers whose users have talked, and now do nothing.</summary>
internal static class IdleNodes
{
    private const string WakeUpsField = "voluntary_ctxt_switches:";

    /// <summary>A few users have talked, and have then disconnected.</summary>
    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var idle = await MeasureAsync("idle-node", options, folder, users: 20, haveLeft: true).ConfigureAwait(false);
        return idle with { Value = 100 * idle.More["node_cores"] / options.Nodes, Unit = "% of a core" };
    }

    /// <summary>All users have their pages open.</summary>
    public static Task<Figure> SilenceAsync(BenchOptions options, TempFolder folder) =>
        MeasureAsync("silence", options, folder, options.Users ?? 2_000, haveLeft: false);

    private static async Task<Figure> MeasureAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        int users,
        bool haveLeft
    )
    {
        var floor = Floor.Mixed(users);
        await using var cluster = new OfficeCluster(options, folder, options.Nodes);
        await cluster.StartAsync(floor, unread: 10).ConfigureAwait(false);
        using var day = new Workday(floor, cluster.Addresses, rate: 100, movesAround: true);
        await cluster.WelcomeAsync(day).ConfigureAwait(false);
        using (var talk = new CancellationTokenSource(TimeSpan.FromSeconds(3)))
            await day.WorkAsync(talk.Token).ConfigureAwait(false);
        if (haveLeft)
            day.Dispose();
        await day.KeepSilentAsync(options.WarmUpSeconds).ConfigureAwait(false);

        // One long window, because work that is done every few seconds would miss the median of short ones.
        var (wakeUps, commands) = (WakeUps(cluster.Processes), day.Sum(page => page.Commands));
        var close = cluster.OpenWindow();
        await day.KeepSilentAsync(options.Runs * options.Seconds).ConfigureAwait(false);
        var (window, databaseCores) = close(day.Sum(page => page.Commands) - commands);
        var woken = WakeUps(cluster.Processes)
            .Sum(thread => Math.Max(0, thread.Value - wakeUps.GetValueOrDefault(thread.Key)));
        return new Figure(name, window.Cores, "cores")
        {
            More = new Dictionary<string, double>
            {
                ["node_cores"] = window.Cores - databaseCores,
                ["wake_ups"] = woken / window.Seconds / options.Nodes,
                ["commands_per_s"] = window.Rate,
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["pages"] = haveLeft ? 0 : day.Devices.Count,
                ["warm_up"] = options.WarmUpSeconds,
                ["store"] = options.Postgres ? "postgres" : "sqlite",
                ["server"] = options.IsTemplate ? "template" : "sample",
            },
        };
    }

    /// <summary>How often each thread has gone to sleep; empty where the system does not tell.</summary>
    private static Dictionary<string, long> WakeUps(int[] processes) =>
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
