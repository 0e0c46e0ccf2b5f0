using ActorCluster.Bench.Rows;
using ActorCluster.Entities;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Persistence;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>
/// Accounts as plain persistent actors on stock remoting, sharding and Akka.Persistence.Sql. This process is the first
/// node.
/// </summary>
internal sealed class StockAccounts : IAsyncDisposable
{
    public const string Command = "--stock-accounts";

    /// <summary>As many as a kind of our entities has.</summary>
    private const int Shards = 64;

    /// <summary>Our entities save a snapshot at least this often.</summary>
    private const int SnapshotEvery = 1_000;

    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);

    private readonly Children _peers = new();
    private readonly ActorSystem _system;
    private readonly IActorRef _region;

    /// <param name="store">The database of all nodes.</param>
    /// <param name="seed">The address of the first node; null for that node.</param>
    private StockAccounts(StoreAddress store, Address? seed)
    {
        _system = ActorSystem.Create("stock", ConfigOf(store));
        Akka.Cluster.Cluster.Get(_system).Join(seed ?? Address);
        var extractor = HashCodeMessageExtractor.Create(Shards, message => (message as Call)?.Id);
        _region = ClusterSharding
            .Get(_system)
            .Start("account", id => Props.Create<Entity>(id), ClusterShardingSettings.Create(_system), extractor);
    }

    /// <summary>Those of the other nodes.</summary>
    public int[] Processes => _peers.Ids;

    private Address Address => Akka.Cluster.Cluster.Get(_system).SelfAddress;

    /// <summary>Returns when the regions of all nodes have registered, so that the shards are spread evenly.</summary>
    public static async Task<StockAccounts> StartAsync(StoreAddress store, int nodes)
    {
        var first = new StockAccounts(store, null);
        try
        {
            await first.CreateTablesAsync().ConfigureAwait(false);
            for (var i = 1; i < nodes; i++)
                await first
                    ._peers.StartAsync(Command, $"{first.Address}", store.ConnectionString, store.Schema)
                    .ConfigureAwait(false);

            using var limit = new CancellationTokenSource(s_limit);
            while (await first.CountRegionsAsync().ConfigureAwait(false) < nodes)
                await Task.Delay(100, limit.Token).ConfigureAwait(false);
            return first;
        }
        catch
        {
            await first.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Runs another node until its standard input ends. Only PostgreSQL has a schema.</summary>
    public static async Task ServeAsync(string seed, string connectionString, string schema)
    {
        await using var node = new StockAccounts(
            new StoreAddress(schema.Length > 0, connectionString, schema),
            Address.Parse(seed)
        );
        Console.WriteLine("ready");
        await Console.In.ReadToEndAsync().ConfigureAwait(false);
    }

    public Task<EntityReply> DepositAsync(string id, int amount) =>
        _region.Ask<EntityReply>(new Call(id, new Deposit(amount)), s_limit);

    public Task<Account> ReadAsync(string id) => _region.Ask<Account>(new Call(id, null), s_limit);

    public async ValueTask DisposeAsync()
    {
        _peers.Dispose();
        await _system.Terminate().ConfigureAwait(false);
    }

    /// <summary>
    /// No node is downed and no write is given up because the cores are busy or another node has SQLite's lock.
    /// </summary>
    private static Config ConfigOf(StoreAddress store) =>
        ConfigurationFactory
            .ParseString(
                $$"""
                akka {
                  loglevel = OFF
                  stdout-loglevel = OFF
                  actor.provider = cluster
                  remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
                  cluster.downing-provider-class = ""
                  coordinated-shutdown.run-by-actor-system-terminate = off
                  persistence.journal.sql.circuit-breaker.call-timeout = 60s
                  persistence.snapshot-store.sql.circuit-breaker.call-timeout = 60s
                }
                """
            )
            .WithFallback(StockSerializer.Config)
            .WithFallback(PersistentActors.PrepareStock(store))
            .WithFallback(ClusterSharding.DefaultConfig())
            .WithFallback(ClusterSingleton.DefaultConfig());

    /// <summary>The plugins do so for their first actor, and would race on several nodes.</summary>
    private Task<Account> CreateTablesAsync() =>
        _system.ActorOf(Props.Create<Entity>("first")).Ask<Account>(new Call("first", null), s_limit);

    private async Task<int> CountRegionsAsync() =>
        (await _region.Ask<CurrentRegions>(GetCurrentRegions.Instance, s_limit).ConfigureAwait(false)).Regions.Count;

    /// <summary>A deposit, or without one a read.</summary>
    internal sealed record Call(string Id, Deposit? Deposit);

    private sealed class Entity : ReceivePersistentActor
    {
        private static readonly AccountRules s_rules = new();

        private Account _state = s_rules.Initial;

        public Entity(string id)
        {
            PersistenceId = id;
            Recover<SnapshotOffer>(offer => _state = (Account)offer.Snapshot);
            Recover<Deposited>(happened => _state = s_rules.Apply(_state, happened));
            Command<Call>(Handle);
            Command<SaveSnapshotSuccess>(_ => { });
        }

        public override string PersistenceId { get; }

        private void Handle(Call call)
        {
            if (call.Deposit is null)
            {
                Sender.Tell(_state);
                return;
            }

            var decision = s_rules.Decide(
                _state,
                call.Deposit,
                new CommandContext(call.Id, null, DateTimeOffset.UtcNow)
            );
            if (decision.Rejection is null)
                Persist(decision.Events[0], Persisted);
            else
                Sender.Tell(new EntityReply(LastSequenceNr, decision.Rejection));
        }

        private void Persisted(Deposited happened)
        {
            _state = s_rules.Apply(_state, happened);
            Sender.Tell(new EntityReply(LastSequenceNr));
            if (LastSequenceNr % SnapshotEvery == 0)
                SaveSnapshot(_state);
        }
    }
}
