using System.Diagnostics;
using System.Text.Json;
using ActorCluster.Backups;
using ActorCluster.Cli.Restoring;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Bench.Rows;

/// <summary>The tool imports an archive of 1,000 rooms while a node runs.</summary>
internal static class Imports
{
    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var bench = NewBed(options, folder);
        var (running, unindexed, restored) = (
            bench.NewStore("running"),
            bench.NewStore("unindexed"),
            bench.NewStore("restored")
        );
        double ours,
            tool;
        await using (var node = await bench.StartAsync(running).ConfigureAwait(false))
        {
            var since = Stopwatch.StartNew();
            await bench.ToolAsync("import", bench.Archive, running).ConfigureAwait(false);
            tool = since.Elapsed.TotalSeconds;
            await ImportBed.IndexedAsync(node.Store).ConfigureAwait(false);
            ours = since.Elapsed.TotalSeconds;
        }

        await bench.ToolAsync("import", bench.Archive, unindexed).ConfigureAwait(false);
        var backup = await new NewBackup(StoreLocation.Resolve(unindexed), new BackupDirectory(folder.Path))
            .MakeAsync(DateTimeOffset.UtcNow, default)
            .ConfigureAwait(false);
        var theirs = Stopwatch.StartNew();
        await new Restore(backup, StoreLocation.Resolve(restored), ClusterSchema.All)
            .RunAsync(default)
            .ConfigureAwait(false);
        theirs.Stop();
        await using var indexer = await bench.StartAsync(restored).ConfigureAwait(false);
        theirs.Start();
        await ImportBed.IndexedAsync(indexer.Store).ConfigureAwait(false);
        return bench.Configured(
            new("import", bench.Messages / ours, "messages/s")
            {
                Yardstick = bench.Messages / theirs.Elapsed.TotalSeconds,
                Ratio = theirs.Elapsed.TotalSeconds / ours,
                More = new Dictionary<string, double>
                {
                    ["searchable_s"] = ours,
                    ["tool_s"] = tool,
                    ["restore_and_index_s"] = theirs.Elapsed.TotalSeconds,
                    ["tool_mb"] = bench.PeakMb,
                },
            }
        );
    }

    public static async Task<Figure> BesideChatAsync(BenchOptions options, TempFolder folder)
    {
        using var bench = NewBed(options, folder);
        var store = bench.NewStore("running");
        await using var node = await bench.StartAsync(store).ConfigureAwait(false);
        await node.Rooms.JoinAsync("live", "ann").ConfigureAwait(false);
        await P99UntilAsync(Task.Delay(TimeSpan.FromSeconds(10))).ConfigureAwait(false); // Warms up.
        var without = await P99UntilAsync(Task.Delay(TimeSpan.FromSeconds(20))).ConfigureAwait(false);
        var during = await P99UntilAsync(bench.ToolAsync("import", bench.Archive, store)).ConfigureAwait(false);
        return bench.Configured(
            new("import-live", during, "ms, p99") { Yardstick = without, Ratio = during / without }
        );

        async Task<double> P99UntilAsync(Task end)
        {
            var times = new Latencies();
            while (!end.IsCompleted)
            {
                var began = Stopwatch.GetTimestamp();
                await node.Rooms.SayAsync("live", "ann", "Hello").ConfigureAwait(false);
                times.Add(Stopwatch.GetTimestamp() - began);
                await Task.Delay(10).ConfigureAwait(false);
            }

            await end.ConfigureAwait(false);
            return Latencies.Percentile([times], 0.99) / 1_000;
        }
    }

    public static async Task<Figure> WithKillsAsync(BenchOptions options, TempFolder folder)
    {
        using var bench = NewBed(options, folder);
        var (first, second, random) = (bench.NewStore("cluster"), bench.NewStore("second"), new Random(86));
        var kills = 0;
        for (var isDone = false; !isDone; kills += isDone ? 0 : 1)
        {
            await using var node = await PeerProcess
                .StartAsync("node", folder.Path, postgres: ImportBed.PostgresOf(first))
                .ConfigureAwait(false);

            // Each run first checks what is imported, so it needs longer to reach new work. With few messages, the
            // tool's start takes most of that time.
            var life = TimeSpan.FromSeconds(
                Math.Max(0.25, bench.Messages / 1e6) * (4 + kills + (4 * random.NextDouble()))
            );
            var importing = bench.ToolAsync("import", bench.Archive, first, life);
            await Task.WhenAny(importing, Task.Delay(life * random.NextDouble())).ConfigureAwait(false);
            node.Kill();
            isDone = await importing.ConfigureAwait(false);
        }

        var (once, twice) = (Path.Combine(folder.Path, "once"), Path.Combine(folder.Path, "twice"));
        await bench.ToolAsync("export", once, first).ConfigureAwait(false);
        await bench.ToolAsync("import", once, second).ConfigureAwait(false);
        await bench.ToolAsync("export", twice, second).ConfigureAwait(false);
        var counts = new int[bench.Messages];
        foreach (
            var line in LinesOf(once).Where(line => line.StartsWith("""{"kind":"message",""", StringComparison.Ordinal))
        )
            counts[JsonElement.Parse(line).GetProperty("data").GetInt32()]++;
        return bench.Configured(
            new("import-kills", counts.Count(count => count != 1), "messages lost or doubled")
            {
                More = new Dictionary<string, double>
                {
                    ["kills"] = kills,
                    ["identical"] = LinesOf(once).SequenceEqual(LinesOf(twice)) ? 1 : 0,
                    ["tool_mb"] = bench.PeakMb,
                },
            }
        );

        static IEnumerable<string> LinesOf(string archive) =>
            File.ReadLines(Path.Combine(archive, ArchiveJson.FileName));
    }

    private static ImportBed NewBed(BenchOptions options, TempFolder folder)
    {
        var bed = new ImportBed(options.Messages ?? 1_000_000, options.Postgres, folder);
        bed.WriteArchive();
        return bed;
    }
}
