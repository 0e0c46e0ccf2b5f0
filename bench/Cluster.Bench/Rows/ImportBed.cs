using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>The archives, databases and processes of the benchmarks that import.</summary>
internal sealed class ImportBed(int messages, bool isPostgres, TempFolder folder) : IDisposable
{
    /// <summary>A member of every tenth room of an archive that has a guest.</summary>
    public const string Reader = "ann";

    private readonly PostgresServer? _server = isPostgres ? PostgresServer.Durable() : null;
    private readonly DateTime _start = DateTime.UtcNow.AddDays(-300);

    /// <summary>The words of the messages, the most frequent first.</summary>
    public static IReadOnlyList<string> Words { get; } = NewWords(new Random(86));

    /// <summary>The number of messages in a period.</summary>
    public int Messages { get; } = messages / History.Rooms * History.Rooms;

    public string Archive { get; } = Directory.CreateDirectory(Path.Combine(folder.Path, "archive")).FullName;

    public double PeakMb { get; private set; }

    public void Dispose() => _server?.Dispose();

    public static string? PostgresOf(StoreOptions store) => store.Postgres.Length > 0 ? store.Postgres : null;

    public static async Task IndexedAsync(StoreAddress store)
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

    public Figure Configured(Figure figure) =>
        figure with
        {
            Config = new Dictionary<string, JsonNode?>
            {
                ["messages"] = Messages,
                ["store"] = _server is null ? "sqlite" : "postgres",
            },
        };

    /// <summary>Writes an archive of <see cref="Messages"/> for each period from the first to before the end.</summary>
    /// <param name="first">The number of the first period, from 0.</param>
    /// <param name="end">The number after that of the last period.</param>
    /// <param name="guest">A further member of ten rooms, who writes 100 of the last period's messages in each.</param>
    public void WriteArchive(int first = 0, int end = 1, string? guest = null) =>
        File.WriteAllLines(Path.Combine(Archive, ArchiveJson.FileName), Lines(first, end, guest));

    private IEnumerable<string> Lines(int first, int end, string? guest)
    {
        var (random, ofEach) = (new Random(86 + first), Messages / History.Rooms);
        yield return """{"kind":"archive","version":1}""";
        for (var room = 0; room < History.Rooms; room++)
        {
            List<ArchiveMember> members =
            [
                .. Enumerable.Range(room, 5).Select(user => new ArchiveMember($"user{user}")),
            ];
            var hasGuest = guest is not null && room % 100 == 0;
            yield return LineOf(
                new ArchiveRoom
                {
                    Kind = ArchiveJson.Room,
                    Room = History.RoomOf(room),
                    Members = [.. members, .. OthersOf(room, guest)],
                }
            );
            for (var id = (first * ofEach) + 1; id <= end * ofEach; id++)
            {
                // Words follow Zipf's law.
                var text = Enumerable
                    .Range(0, random.Next(3, 15))
                    .Select(_ => Words[(int)Math.Pow(Words.Count, random.NextDouble()) - 1]);
                yield return LineOf(
                    new ArchiveEntry
                    {
                        Kind = ArchiveEntry.Message,
                        Id = id,
                        At = _start.AddMinutes(id),
                        User =
                            hasGuest && id > (end - 1) * ofEach && id % Math.Max(1, ofEach / 100) == 0
                                ? guest
                                : members[random.Next(members.Count)].User,
                        Text = string.Join(' ', text),
                        Reply = id % 10 == 0 ? id - 5 : 0,
                        Data = $"{(room * ofEach) + id - 1}",
                    }
                );
            }
        }
        yield return """{"kind":"end"}""";

        static IEnumerable<ArchiveMember> OthersOf(int room, string? guest) =>
            guest is null || room % 10 != 0 ? []
            : room % 100 != 0 ? [new(Reader)]
            : [new(Reader), new(guest)];

        static string LineOf<T>(T record) => JsonSerializer.Serialize(record, ArchiveJson.Options);
    }

    public StoreOptions NewStore(string name)
    {
        _server?.Execute($"CREATE DATABASE {name}");
        return _server is null
            ? new() { Sqlite = Path.Combine(folder.Path, $"{name}.db") }
            : new() { Postgres = $"{_server.ConnectionString};Database={name}" };
    }

    public Task<BenchNode> StartAsync(StoreOptions store) =>
        BenchNode.StartAsync(
            "bench",
            Path.Combine(folder.Path, Path.GetRandomFileName()),
            PostgresOf(store),
            _server is null ? [$"--Cluster:Store:Sqlite={store.Sqlite}"] : []
        );

    /// <summary>Returns false if the tool was killed at the end of its life.</summary>
    public async Task<bool> ToolAsync(string verb, string path, StoreOptions store, TimeSpan? life = null)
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
                PeakMb = Math.Max(PeakMb, tool.PeakWorkingSet64 / 1e6);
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

    private static List<string> NewWords(Random random) =>
        [.. Enumerable.Range(0, 100_000).Select(_ => random.GetString("eeaaootnsrhldcmiu", random.Next(3, 9)))];
}
