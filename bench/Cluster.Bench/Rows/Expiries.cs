using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// How long a message takes while the retention removes 100 expired messages from each of many sleeping rooms.
/// </summary>
internal static class Expiries
{
    private const int Messages = 100;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        StoreAddress store;
        await using (
            var first = await BenchNode.StartAsync("bench", folder.Path, server?.ConnectionString).ConfigureAwait(false)
        )
        {
            await first.Rooms.JoinAsync("room0", "ann").ConfigureAwait(false);
            for (var i = 0; i < Messages; i++)
                await first
                    .Rooms.SayAsync("room0", "ann", "A line of the length that most of them have in a chat.")
                    .ConfigureAwait(false);
            store = first.Store;
        }

        using var whole = await BulkConnection.OpenAsync(store, writes: true).ConfigureAwait(false);
        var journal = store.Table(JournalSchema.Journal);
        await whole
            .Db.RunAsync($"UPDATE {journal} SET created = created - {TimeSpan.FromDays(400).Ticks}")
            .ConfigureAwait(false);
        await SleepingRooms.CopyRoomAsync(store, options.Rooms - 1).ConfigureAwait(false);

        await using var node = await BenchNode
            .StartAsync("bench", folder.Path, server?.ConnectionString, "--Cluster:Retention:JournalAge=365 days")
            .ConfigureAwait(false);
        await node.Rooms.JoinAsync("awake", "ann").ConfigureAwait(false);
        var (started, said) = (Stopwatch.GetTimestamp(), new Latencies());
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(10));
        // Rooms expire in the order of their names, so the first that is left is found at once.
        var left =
            $"SELECT 1 FROM {journal} WHERE persistence_id >= 'room/room' AND persistence_id < 'room/roon' AND NOT deleted LIMIT 1";
        while (await whole.Db.ScalarAsync(left).ConfigureAwait(false) is not null)
        {
            for (var i = 0; i < 100 && await pace.WaitForNextTickAsync().ConfigureAwait(false); i++)
            {
                var asked = Stopwatch.GetTimestamp();
                await node.Rooms.SayAsync("awake", "ann", "Is anybody here?").ConfigureAwait(false);
                said.Add(Stopwatch.GetTimestamp() - asked);
            }
        }

        return new Figure(
            "expiry",
            Stopwatch.GetElapsedTime(started).TotalSeconds,
            "s from the start until all is removed"
        )
        {
            P50Us = Latencies.Percentile([said], 0.5),
            P99Us = Latencies.Percentile([said], 0.99),
            Config = new Dictionary<string, JsonNode?>
            {
                ["rooms"] = options.Rooms,
                ["messages"] = options.Rooms * Messages,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };
    }
}
