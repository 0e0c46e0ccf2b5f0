using ActorCluster.Bench.Chat;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Demo.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Chat as its users feel it, in turns with SignalR over Redis on as many nodes: at full load, at half of one's own,
/// and at a light one.
/// </summary>
internal static class Chats
{
    /// <summary>The peer stores nothing.</summary>
    public static Task<Figure> SqliteAsync(BenchOptions options, TempFolder folder) =>
        RunAsync("chat", options, folder, null);

    /// <summary>The peer inserts a row for each message.</summary>
    public static async Task<Figure> PostgresAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        server.Execute(
            "CREATE TABLE said(id bigint GENERATED ALWAYS AS IDENTITY, room text, name text, text text, PRIMARY KEY(room, id))"
        );
        return await RunAsync("chat-postgres", options, folder, server).ConfigureAwait(false);
    }

    private static async Task<Figure> RunAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        PostgresServer? store
    )
    {
        await using var nodes = new NodeSet(
            options.Nodes,
            Servers.Sample,
            folder.Path,
            store?.ConnectionString,
            options.Settings
        );
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        using var peers = new Children();
        var (redis, hubs, all) = (
            await peers.StartRedisAsync(folder.Path).ConfigureAwait(false),
            new List<Uri>(),
            Enumerable.Range(0, options.Nodes).ToList()
        );
        foreach (var _ in all)
            hubs.Add(
                new Uri(
                    await peers.StartAsync(WebNode.Command, redis, store?.ConnectionString ?? "").ConfigureAwait(false)
                )
            );
        var ours = new Side(Dialect.Ours, all.ConvertAll(i => nodes[i].Clients), () =>
            [.. all.Select(nodes.ProcessOf), .. Backends()]
        );
        var theirs = new Side(Dialect.SignalR, hubs, () => [.. peers.Ids, .. Backends()]);
        return await Comparison.RunAsync(name, options, ours, theirs).ConfigureAwait(false);

        int[] Backends() =>
            store?.Execute("SELECT array_agg(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()") as int[] ?? [];
    }
}
