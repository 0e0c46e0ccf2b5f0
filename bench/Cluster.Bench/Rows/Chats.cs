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
        RunAsync("chat", options with { Postgres = false });

    /// <summary>The peer inserts a row for each message.</summary>
    public static Task<Figure> PostgresAsync(BenchOptions options, TempFolder folder) =>
        RunAsync("chat-postgres", options with { Postgres = true });

    private static Task<Figure> RunAsync(string name, BenchOptions options) =>
        Comparison.RunAsync(name, options, use => OursAsync(options, use), use => PeerAsync(options, use));

    private static async Task OursAsync(BenchOptions options, Func<Side, Task> use)
    {
        using var folder = new TempFolder();
        using var store = options.Postgres ? PostgresServer.Durable() : null;
        await using var nodes = new NodeSet(
            options.Nodes,
            Servers.Sample,
            folder.Path,
            store?.ConnectionString,
            options.Settings
        );
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        var all = Enumerable.Range(0, options.Nodes).ToList();
        var side = new Side(Dialect.Ours, all.ConvertAll(i => nodes[i].Clients), () =>
            [.. all.Select(nodes.ProcessOf), .. Backends(store)]
        );
        await use(side).ConfigureAwait(false);
    }

    private static async Task PeerAsync(BenchOptions options, Func<Side, Task> use)
    {
        using var folder = new TempFolder();
        using var store = options.Postgres ? PostgresServer.Durable() : null;
        store?.Execute(
            "CREATE TABLE said(id bigint GENERATED ALWAYS AS IDENTITY, room text, name text, text text, PRIMARY KEY(room, id))"
        );
        using var peers = new Children();
        var redis = await peers.StartRedisAsync(folder.Path).ConfigureAwait(false);
        List<Uri> hubs = [];
        while (hubs.Count < options.Nodes)
            hubs.Add(
                new(await peers.StartAsync(WebNode.Command, redis, store?.ConnectionString ?? "").ConfigureAwait(false))
            );
        await use(new(Dialect.SignalR, hubs, () => [.. peers.Ids, .. Backends(store)])).ConfigureAwait(false);
    }

    /// <summary>Runs the peer without a database.</summary>
    public static Stage OverRedis(BenchOptions options) => use => PeerAsync(options with { Postgres = false }, use);

    private static int[] Backends(PostgresServer? store) =>
        store?.Execute("SELECT array_agg(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()") as int[] ?? [];
}
