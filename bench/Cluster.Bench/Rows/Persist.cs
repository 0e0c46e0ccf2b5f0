using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.ChatRooms;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Messages said in rooms, each answered once it is on the disk, against bare inserts of as many rows a commit.
/// </summary>
internal static class Persist
{
    private const int TextCharacters = 60;
    private const int RowsPerCommit = 100;

    public static Task<Figure> SqliteAsync(BenchOptions options, TempFolder folder) =>
        RunAsync("persist-sqlite", options, folder, null, peers: 0);

    /// <summary>Three nodes write the file; the rooms are spread over them, and all are called through one.</summary>
    public static Task<Figure> SharedAsync(BenchOptions options, TempFolder folder) =>
        RunAsync("persist-shared", options, folder, null, peers: 2);

    public static async Task<Figure> PostgresAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        return await RunAsync("persist-postgres", options, folder, server.ConnectionString, peers: 0)
            .ConfigureAwait(false);
    }

    private static async Task<Figure> RunAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        string? postgres,
        int peers
    )
    {
        await using var node = await BenchNode
            .StartAsync("node1", folder.Path, postgres, options.Settings)
            .ConfigureAwait(false);
        var others = new List<PeerProcess>();
        try
        {
            for (var i = 0; i < peers; i++)
                others.Add(
                    await PeerProcess
                        .StartAsync(
                            string.Create(CultureInfo.InvariantCulture, $"node{i + 2}"),
                            folder.Path,
                            settings: options.Settings
                        )
                        .ConfigureAwait(false)
                );
            using var raw = new RawJournal(
                postgres is null
                    ? new StoreAddress(false, $"Data Source={Path.Combine(folder.Path, "raw.db")}", "")
                    : new StoreAddress(true, postgres, "raw"),
                options.Rooms,
                new byte[TextCharacters + 50]
            );
            return await MeasureAsync(name, options, node.Rooms, [.. others.Select(o => o.Id)], raw)
                .ConfigureAwait(false);
        }
        finally
        {
            foreach (var other in others)
                await other.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static async Task<Figure> MeasureAsync(
        string name,
        BenchOptions options,
        IChatRooms rooms,
        int[] others,
        RawJournal raw
    )
    {
        var names = Enumerable.Range(0, options.Rooms).Select(i => $"room-{i}").ToArray();
        var started = Stopwatch.GetTimestamp();
        await Task.WhenAll(names.Select(room => JoinAsync(rooms, room))).ConfigureAwait(false);
        if (!options.Json)
            Console.Error.WriteLine(
                $"All rooms were opened at once in {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"
            );
        var text = new string('x', TextCharacters);
        var (windows, yardsticks, p50, p99) = (
            new List<Window>(),
            new List<Window>(),
            new List<double>(),
            new List<double>()
        );
        for (var run = -1; run < options.Runs; run++)
        {
            var (window, ours) = await Callers
                .RunAsync(options.Callers, options.Seconds, timed: true, others, SayAsync)
                .ConfigureAwait(false);
            if (!options.Json)
                Console.Error.WriteLine(
                    $"{window.Rate:0}/s, {ours.Percentile(0.5) / 1000:0.0} ms, p99 {ours.Percentile(0.99) / 1000:0.0} ms, {window.CpuUsPerOp:0} us of CPU, slowest caller {ours.SlowestShare:0.00}"
                );
            var theirs = await Task.Run(() => raw.Run(RowsPerCommit, Math.Min(2, options.Seconds)))
                .ConfigureAwait(false);
            if (run < 0)
                continue; // Warms up.
            windows.Add(window);
            yardsticks.Add(theirs);
            p50.Add(ours.Percentile(0.5));
            p99.Add(ours.Percentile(0.99));
        }
        return Figure.Beside(name, "messages/s", windows, yardsticks) with
        {
            P50Us = Window.Median(p50),
            P99Us = Window.Median(p99),
            Config = new Dictionary<string, JsonNode?>
            {
                ["rooms"] = options.Rooms,
                ["callers"] = options.Callers,
                ["nodes"] = 1 + others.Length,
                ["textCharacters"] = TextCharacters,
                ["yardstickRowsPerCommit"] = RowsPerCommit,
                ["seconds"] = options.Seconds,
                ["runs"] = options.Runs,
            },
        };

        async ValueTask<int> SayAsync(int caller, long done)
        {
            var reply = await rooms
                .SayAsync(names[(int)((caller + (done * 7)) % names.Length)], "ann", text)
                .ConfigureAwait(false);
            return reply.Refusal == RoomRefusal.None
                ? 1
                : throw new InvalidOperationException($"Refused: {reply.Refusal}.");
        }
    }

    /// <summary>
    /// Rooms that wake all at once on a node that has just started may take longer than one call waits.
    /// </summary>
    public static async Task JoinAsync(IChatRooms rooms, string room)
    {
        while (true)
        {
            try
            {
                await rooms.JoinAsync(room, "ann").ConfigureAwait(false);
                return;
            }
            catch (ChatRoomException e) when (e.IsTransient)
            {
                await Console.Error.WriteLineAsync(e.Message).ConfigureAwait(false);
            }
        }
    }
}
