using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>Erases a user who has messages in 1,000 rooms. The node that does it is killed half-way.</summary>
internal static class Erasures
{
    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var messages = options.Messages ?? 100_000;
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        var store = await History.PrepareAsync(folder, server?.ConnectionString).ConfigureAwait(false);
        await History
            .WriteAsync(
                store,
                messages,
                _ => "eve",
                room => new SaidEvent("eve", $"A confidential line in room {room}.")
            )
            .ConfigureAwait(false);
        await using var oldest = await PeerProcess
            .StartAsync("oldest", folder.Path, postgres: server?.ConnectionString)
            .ConfigureAwait(false);
        await using var node = await BenchNode
            .StartAsync("bench", folder.Path, server?.ConnectionString)
            .ConfigureAwait(false);

        var since = Stopwatch.StartNew();
        var erasing = node.Users.EraseAsync("eve");
        while (((await node.Users.FindErasureAsync("eve").ConfigureAwait(false))?.Messages ?? 0) < messages / 2)
            await Task.Delay(100).ConfigureAwait(false);
        oldest.Kill();
        var leftAtKill = await LeftAsync(store).ConfigureAwait(false);
        await erasing.ConfigureAwait(false);

        return new Figure("erasure", since.Elapsed.TotalSeconds, "s")
        {
            More = new Dictionary<string, double>
            {
                ["left_at_kill"] = leftAtKill,
                ["left"] = await LeftAsync(store).ConfigureAwait(false),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["messages"] = messages,
                ["rooms"] = History.Rooms,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };
    }

    private static async Task<long> LeftAsync(StoreAddress store) =>
        (
            await new StoreReader(store)
                .ReadAsync(
                    new(
                        $"SELECT count(*) FROM {store.Table(JournalSchema.Journal)} WHERE {store.Sql.HasBytes("message", "text")}",
                        ("text", "confidential"u8.ToArray())
                    ),
                    row => row.GetInt64(0)
                )
                .ConfigureAwait(false)
        )[0];
}
