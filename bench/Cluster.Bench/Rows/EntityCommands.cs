using System.Text.Json.Nodes;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Entities;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Commands to an application's entities, in turns with the same accounts on stock sharding and Akka.Persistence.Sql.
/// </summary>
internal static class EntityCommands
{
    /// <summary>The setting that gives a <see cref="BenchNode"/> the kind.</summary>
    public const string Wanted = "--Bench:Entities=true";

    public static Task<Figure> SqliteAsync(BenchOptions options, TempFolder folder) =>
        options.Postgres
            ? PostgresAsync(options, folder)
            : RunAsync(
                "entities",
                options,
                folder,
                null,
                new StoreAddress(false, $"Data Source={Path.Combine(folder.Path, "stock.db")}", "")
            );

    public static async Task<Figure> PostgresAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        return await RunAsync("entities-postgres", options, folder, server.ConnectionString, server.Store("stock"))
            .ConfigureAwait(false);
    }

    private static async Task<Figure> RunAsync(
        string name,
        BenchOptions options,
        TempFolder folder,
        string? postgres,
        StoreAddress stockStore
    )
    {
        await using var node = await BenchNode.StartAsync("node1", folder.Path, postgres, Wanted).ConfigureAwait(false);
        var peers = new List<PeerProcess>();
        try
        {
            for (var number = 2; number <= options.Nodes; number++)
                peers.Add(
                    await PeerProcess
                        .StartAsync($"node{number}", folder.Path, 0, postgres, Wanted)
                        .ConfigureAwait(false)
                );
            await using var stock = await StockAccounts.StartAsync(stockStore, options.Nodes).ConfigureAwait(false);

            var accounts = node.Accounts;
            var ours = new Side(options, [.. peers.Select(peer => peer.Id)], DepositAsync, ReadAsync);
            var theirs = new Side(options, stock.Processes, stock.DepositAsync, stock.ReadAsync);
            return await MeasureAsync(name, options, ours, theirs).ConfigureAwait(false);

            Task<EntityReply> DepositAsync(string id, int amount) => accounts.SendAsync(id, new Deposit(amount));

            async Task<Account> ReadAsync(string id) => (await accounts.GetAsync(id).ConfigureAwait(false)).State;
        }
        finally
        {
            foreach (var peer in peers)
                await peer.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static async Task<Figure> MeasureAsync(string name, BenchOptions options, Side ours, Side stock)
    {
        await ours.LoadAsync().ConfigureAwait(false);
        await stock.LoadAsync().ConfigureAwait(false);
        await ours.RunAsync(options.WarmUpSeconds).ConfigureAwait(false);
        await stock.RunAsync(options.WarmUpSeconds).ConfigureAwait(false);

        var our = new List<(Window Window, Callers Callers)>();
        var their = new List<(Window Window, Callers Callers)>();
        for (var run = 0; run < options.Runs; run++)
        {
            our.Add(await ours.RunAsync(options.Seconds).ConfigureAwait(false));
            their.Add(await stock.RunAsync(options.Seconds).ConfigureAwait(false));
            if (!options.Json)
                Console.Error.WriteLine($"{our[^1].Window.Rate:0} commands/s, stock {their[^1].Window.Rate:0}");
        }

        return Figure.Beside(
            name,
            "commands/s",
            our.ConvertAll(turn => turn.Window),
            their.ConvertAll(turn => turn.Window)
        ) with
        {
            P50Us = Window.Median(our.Select(turn => turn.Callers.Percentile(0.5))),
            P99Us = Window.Median(our.Select(turn => turn.Callers.Percentile(0.99))),
            More = new Dictionary<string, double>
            {
                ["yardstick_p50_us"] = Window.Median(their.Select(turn => turn.Callers.Percentile(0.5))),
                ["yardstick_p99_us"] = Window.Median(their.Select(turn => turn.Callers.Percentile(0.99))),
                ["yardstick_cpu_us_per_op"] = Window.Median(their.Select(turn => turn.Window.CpuUsPerOp)),
                ["verified"] = await ours.VerifyAsync().ConfigureAwait(false),
                ["yardstick_verified"] = await stock.VerifyAsync().ConfigureAwait(false),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["entities"] = options.Rooms,
                ["callers"] = options.Callers,
                ["seconds"] = options.Seconds,
                ["runs"] = options.Runs,
            },
        };
    }

    /// <summary>The callers of one cluster, and what was acknowledged to them.</summary>
    private sealed class Side(
        BenchOptions options,
        int[] processes,
        Func<string, int, Task<EntityReply>> deposit,
        Func<string, Task<Account>> read
    )
    {
        private readonly string[] _ids = [.. Enumerable.Range(0, options.Rooms).Select(i => $"account-{i}")];
        private readonly long[] _deposits = new long[options.Rooms];
        private readonly long[] _balances = new long[options.Rooms];

        /// <summary>Loads the entities, a few at a time, since a node that has just started is slow.</summary>
        public async Task LoadAsync()
        {
            foreach (var some in _ids.Chunk(64))
                await Task.WhenAll(some.Select(read)).ConfigureAwait(false);
        }

        public Task<(Window Window, Callers Callers)> RunAsync(double seconds) =>
            Callers.RunAsync(options.Callers, seconds, timed: true, processes, DepositAsync);

        /// <summary>
        /// Returns the number of acknowledged commands, once each entity is found to have exactly those.
        /// </summary>
        public async Task<long> VerifyAsync()
        {
            foreach (var (index, id) in _ids.Index())
            {
                var expected = new Account(_deposits[index], _balances[index]);
                var found = await read(id).ConfigureAwait(false);
                if (found != expected)
                    throw new InvalidOperationException($"{id} is {found}, but {expected} was acknowledged.");
            }

            return _deposits.Sum();
        }

        private async ValueTask<int> DepositAsync(int caller, long done)
        {
            var index = (int)((caller + (done * 7)) % _ids.Length);
            var amount = 1 + caller;
            var reply = await deposit(_ids[index], amount).ConfigureAwait(false);
            if (reply.Rejection is not null)
                throw new InvalidOperationException($"A deposit was rejected: {reply.Rejection}.");
            Interlocked.Increment(ref _deposits[index]);
            Interlocked.Add(ref _balances[index], amount);
            return 1;
        }
    }
}
