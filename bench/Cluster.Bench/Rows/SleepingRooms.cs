using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// One node on a database of many inactive rooms: how fast they wake, what each takes then, and how long other
/// operations take.
/// </summary>
internal static class SleepingRooms
{
    private const int WokenMax = 10_000;
    private const int OwnRooms = 100;
    private const int Samples = 200;

    /// <summary>The copies are not in the search index, which would catch up during the measurement.</summary>
    private const string NoIndex = "--Cluster:Search:Index=false";

    private static readonly (string Table, string Id, string Others, string Order)[] s_tables =
    [
        (
            "ac_journal",
            "persistence_id",
            "sequence_number, deleted, created, identifier, manifest, message",
            "sequence_number"
        ),
        (
            "ac_snapshot",
            "persistence_id",
            "sequence_number, created, serializer_id, manifest, snapshot",
            "sequence_number"
        ),
        ("ac_member", "room", "user_name, since, role, read_to", "since"),
    ];

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        var each = (options.Messages ?? 0) / options.Rooms;
        StoreAddress store;
        await using (
            var first = await BenchNode
                .StartAsync("bench", folder.Path, server?.ConnectionString, NoIndex)
                .ConfigureAwait(false)
        )
        {
            await first.Rooms.JoinAsync(Name(0), "ann").ConfigureAwait(false);
            for (var i = 0; i < each; i++)
                await first.Rooms.SayAsync(Name(0), "ann", new string('x', 60)).ConfigureAwait(false);
            store = first.Store;
        }
        await CopyRoomAsync(store, options.Rooms - 1).ConfigureAwait(false);

        var started = Stopwatch.GetTimestamp();
        await using var node = await BenchNode
            .StartAsync("bench", folder.Path, server?.ConnectionString, NoIndex)
            .ConfigureAwait(false);
        var ready = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var (woken, callers) = (Math.Clamp(options.Rooms / 10, 1, WokenMax), Math.Min(64, options.Callers));
        var (waking, before) = (new Latencies(), GC.GetTotalMemory(forceFullCollection: true));
        var cold = await WakeAsync(0).ConfigureAwait(false);
        var kilobytes = (GC.GetTotalMemory(forceFullCollection: true) - before) / 1000.0 / woken;
        var warm = options.Rooms > 1 ? await WakeAsync(1).ConfigureAwait(false) : cold;
        var say = await MedianMsAsync(i => node.Rooms.SayAsync(Spread(i % woken, 0), "ann", "Still here"))
            .ConfigureAwait(false);
        for (var i = 0; i < Math.Min(OwnRooms, woken); i++)
            await node.Rooms.JoinAsync(Spread(i, 0), "bob").ConfigureAwait(false);
        var own = await MedianMsAsync(_ => node.Rooms.RoomsOfAsync("bob")).ConfigureAwait(false);
        return new Figure("rooms", cold, "rooms woken/s")
        {
            P50Us = Latencies.Percentile([waking], 0.5),
            P99Us = Latencies.Percentile([waking], 0.99),
            More = new Dictionary<string, double>
            {
                ["warm"] = warm,
                ["kilobytes_awake"] = kilobytes,
                ["ready_s"] = ready,
                ["say_ms"] = say,
                ["own_rooms_ms"] = own,
                ["database_mb"] =
                    Convert.ToDouble(
                        server?.Execute("SELECT pg_database_size(current_database())")
                            ?? new FileInfo(Path.Combine(folder.Path, "cluster.db")).Length,
                        CultureInfo.InvariantCulture
                    ) / 1e6,
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["rooms"] = options.Rooms,
                ["messages"] = (long)each * options.Rooms,
                ["woken"] = woken,
                ["callers"] = callers,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };

        string Spread(int number, int round) => Name((number * (options.Rooms / woken)) + round);

        async Task<double> WakeAsync(int round)
        {
            var began = Stopwatch.GetTimestamp();
            await Parallel
                .ForAsync(0, woken, new ParallelOptions { MaxDegreeOfParallelism = callers }, async (i, cancel) =>
                {
                    var asked = Stopwatch.GetTimestamp();
                    var said = await node
                        .Rooms.SayAsync(Spread(i, round), "ann", "Is anybody here?", cancel: cancel)
                        .ConfigureAwait(false);
                    if (said.Seq != each + 2)
                        throw new InvalidOperationException($"A room answers {said}.");
                    lock (waking)
                        waking.Add(Stopwatch.GetTimestamp() - asked);
                })
                .ConfigureAwait(false);
            return woken / Stopwatch.GetElapsedTime(began).TotalSeconds;
        }
    }

    /// <summary>
    /// Made one by one, they would all be awake. Their events lie between each other, as they do in use.
    /// </summary>
    public static async Task CopyRoomAsync(StoreAddress store, int copies)
    {
        using var whole = await BulkConnection.OpenAsync(store, writes: true).ConfigureAwait(false);
        if (!store.IsPostgres)
            await whole.Db.RunAsync("PRAGMA cache_size = -2000000").ConfigureAwait(false);
        foreach (var (table, id, others, order) in s_tables)
        {
            await whole
                .Db.RunAsync(
                    $"""
                    WITH RECURSIVE copy(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copy WHERE n < {copies})
                    INSERT INTO {store.Table(table)}({id}, {others})
                    SELECT 'room/room' || n, {others} FROM (SELECT * FROM {store.Table(
                        table
                    )} WHERE {id} = 'room/room0' ORDER BY {order}) one CROSS JOIN copy
                    """
                )
                .ConfigureAwait(false);
        }
        // What the nodes and the database would have done long ago.
        using (var writer = IStoreWriter.For(store))
        {
            var counts = new UncountedWriter(store, writer.WriteAsync);
            for (var hasMore = true; hasMore; )
                hasMore = await counts.StepAsync(default).ConfigureAwait(false);
        }

        foreach (
            var sql in store.IsPostgres
                ? ["VACUUM ANALYZE", "CHECKPOINT"]
                : (string[])["PRAGMA wal_checkpoint(TRUNCATE)"]
        )
            await whole.Db.RunAsync(sql).ConfigureAwait(false);
    }

    private static string Name(int room) => string.Create(CultureInfo.InvariantCulture, $"room{room}");

    private static async Task<double> MedianMsAsync(Func<int, Task> act)
    {
        var times = new List<double>();
        for (var i = 0; i < Samples; i++)
        {
            var began = Stopwatch.GetTimestamp();
            await act(i).ConfigureAwait(false);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }
        return Window.Median(times);
    }
}
