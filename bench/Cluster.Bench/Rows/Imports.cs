using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Cli.Restoring;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>The tool imports an archive of 1,000 rooms while a node runs.</summary>
internal sealed class Imports : IDisposable
{
    private readonly TempFolder _folder;
    private readonly PostgresServer? _server;
    private readonly int _messages;
    private readonly string _archive;
    private double _peakMb;

    private Imports(BenchOptions options, TempFolder folder)
    {
        _folder = folder;
        _server = options.Postgres ? PostgresServer.Durable() : null;
        _messages = (options.Messages ?? 1_000_000) / History.Rooms * History.Rooms;
        _archive = Directory.CreateDirectory(Path.Combine(folder.Path, "archive")).FullName;
        File.WriteAllLines(Path.Combine(_archive, ArchiveJson.FileName), Lines());
    }

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var bench = new Imports(options, folder);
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
            await bench.ToolAsync("import", bench._archive, running).ConfigureAwait(false);
            tool = since.Elapsed.TotalSeconds;
            await IndexedAsync(node.Store).ConfigureAwait(false);
            ours = since.Elapsed.TotalSeconds;
        }

        await bench.ToolAsync("import", bench._archive, unindexed).ConfigureAwait(false);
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
        await IndexedAsync(indexer.Store).ConfigureAwait(false);
        return bench.Configured(
            new("import", bench._messages / ours, "messages/s")
            {
                Yardstick = bench._messages / theirs.Elapsed.TotalSeconds,
                Ratio = theirs.Elapsed.TotalSeconds / ours,
                More = new Dictionary<string, double>
                {
                    ["searchable_s"] = ours,
                    ["tool_s"] = tool,
                    ["restore_and_index_s"] = theirs.Elapsed.TotalSeconds,
                    ["tool_mb"] = bench._peakMb,
                },
            }
        );
    }

    public static async Task<Figure> BesideChatAsync(BenchOptions options, TempFolder folder)
    {
        using var bench = new Imports(options, folder);
        var store = bench.NewStore("running");
        await using var node = await bench.StartAsync(store).ConfigureAwait(false);
        await node.Rooms.JoinAsync("live", "ann").ConfigureAwait(false);
        await P99UntilAsync(Task.Delay(TimeSpan.FromSeconds(10))).ConfigureAwait(false); // Warms up.
        var without = await P99UntilAsync(Task.Delay(TimeSpan.FromSeconds(20))).ConfigureAwait(false);
        var during = await P99UntilAsync(bench.ToolAsync("import", bench._archive, store)).ConfigureAwait(false);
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
        using var bench = new Imports(options, folder);
        var (first, second, random) = (bench.NewStore("cluster"), bench.NewStore("second"), new Random(86));
        var kills = 0;
        for (var isDone = false; !isDone; kills += isDone ? 0 : 1)
        {
            await using var node = await PeerProcess
                .StartAsync("node", folder.Path, postgres: PostgresOf(first))
                .ConfigureAwait(false);

            // Each run first checks what is imported, so it needs longer to reach new work.
            var life = TimeSpan.FromSeconds(bench._messages / 1e6 * (4 + kills + (4 * random.NextDouble())));
            var importing = bench.ToolAsync("import", bench._archive, first, life);
            await Task.WhenAny(importing, Task.Delay(life * random.NextDouble())).ConfigureAwait(false);
            node.Kill();
            isDone = await importing.ConfigureAwait(false);
        }

        var (once, twice) = (Path.Combine(folder.Path, "once"), Path.Combine(folder.Path, "twice"));
        await bench.ToolAsync("export", once, first).ConfigureAwait(false);
        await bench.ToolAsync("import", once, second).ConfigureAwait(false);
        await bench.ToolAsync("export", twice, second).ConfigureAwait(false);
        var counts = new int[bench._messages];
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
                    ["tool_mb"] = bench._peakMb,
                },
            }
        );

        static IEnumerable<string> LinesOf(string archive) =>
            File.ReadLines(Path.Combine(archive, ArchiveJson.FileName));
    }

    public void Dispose() => _server?.Dispose();

    private static string? PostgresOf(StoreOptions store) => store.Postgres.Length > 0 ? store.Postgres : null;

    private static async Task IndexedAsync(StoreAddress store)
    {
        var (tables, reader) = (new IndexTables(store), new StoreReader(store));
        var last = await reader
            .ReadAsync(new($"SELECT max(ordering) FROM {store.Table(JournalSchema.Journal)}"), row => row.GetInt64(0))
            .ConfigureAwait(false);
        while (
            ((await tables.ReadLiveSegmentsAsync(reader).ConfigureAwait(false)).LastOrDefault()?.Last ?? 0)
            < last[0] - new IndexSizes().Small
        )
            await Task.Delay(100).ConfigureAwait(false);
    }

    private Figure Configured(Figure figure) =>
        figure with
        {
            Config = new Dictionary<string, JsonNode?>
            {
                ["messages"] = _messages,
                ["store"] = _server is null ? "sqlite" : "postgres",
            },
        };

    private IEnumerable<string> Lines()
    {
        var (random, start, ofEach) = (new Random(86), DateTime.UtcNow.AddDays(-300), _messages / History.Rooms);
        var words = Enumerable
            .Range(0, 100_000)
            .Select(_ => random.GetString("eeaaootnsrhldcmiu", random.Next(3, 9)))
            .ToList();
        yield return """{"kind":"archive","version":1}""";
        for (var room = 0; room < History.Rooms; room++)
        {
            List<ArchiveMember> members =
            [
                .. Enumerable.Range(room, 5).Select(user => new ArchiveMember($"user{user}")),
            ];
            yield return LineOf(
                new ArchiveRoom
                {
                    Kind = ArchiveJson.Room,
                    Room = History.RoomOf(room),
                    Members = members,
                }
            );
            for (var id = 1; id <= ofEach; id++)
            {
                // Words follow Zipf's law.
                var text = Enumerable
                    .Range(0, random.Next(3, 15))
                    .Select(_ => words[(int)Math.Pow(words.Count, random.NextDouble()) - 1]);
                yield return LineOf(
                    new ArchiveEntry
                    {
                        Kind = ArchiveEntry.Message,
                        Id = id,
                        At = start.AddMinutes(id),
                        User = members[random.Next(members.Count)].User,
                        Text = string.Join(' ', text),
                        Reply = id % 10 == 0 ? id - 5 : 0,
                        Data = $"{(room * ofEach) + id - 1}",
                    }
                );
            }
        }
        yield return """{"kind":"end"}""";

        static string LineOf<T>(T record) => JsonSerializer.Serialize(record, ArchiveJson.Options);
    }

    private StoreOptions NewStore(string name)
    {
        _server?.Execute($"CREATE DATABASE {name}");
        return _server is null
            ? new() { Sqlite = Path.Combine(_folder.Path, $"{name}.db") }
            : new() { Postgres = $"{_server.ConnectionString};Database={name}" };
    }

    private Task<BenchNode> StartAsync(StoreOptions store) =>
        BenchNode.StartAsync(
            "bench",
            Path.Combine(_folder.Path, Path.GetRandomFileName()),
            PostgresOf(store),
            _server is null ? [$"--Cluster:Store:Sqlite={store.Sqlite}"] : []
        );

    /// <summary>Returns false if the tool was killed at the end of its life.</summary>
    private async Task<bool> ToolAsync(string verb, string path, StoreOptions store, TimeSpan? life = null)
    {
        var database = _server is null ? $"sqlite:{store.Sqlite}" : $"postgres:{store.Postgres}";
        string[] words =
        [
            Path.Combine(AppContext.BaseDirectory, "actorcluster.dll"),
            "history",
            verb,
            path,
            "--store",
            database,
        ];
        using var tool = Process.Start(new ProcessStartInfo("dotnet", words) { RedirectStandardOutput = true })!;
        var (since, exit) = (Stopwatch.StartNew(), tool.WaitForExitAsync());
        while (await Task.WhenAny(exit, Task.Delay(100)).ConfigureAwait(false) != exit)
        {
            try
            {
                tool.Refresh();
                _peakMb = Math.Max(_peakMb, tool.PeakWorkingSet64 / 1e6);
            }
            catch (InvalidOperationException) when (tool.HasExited)
            {
                break;
            }

            if (since.Elapsed < (life ?? TimeSpan.MaxValue))
                continue;
            tool.Kill();
            await exit.ConfigureAwait(false);
            return false;
        }
        return tool.ExitCode == 0
            ? true
            : throw new InvalidOperationException($"history {verb} has exited with {tool.ExitCode}.");
    }
}
