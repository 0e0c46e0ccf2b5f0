using ActorCluster.Membership;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Remote;
using Akka.Remote.Transport;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Npgsql;

namespace ActorCluster.Tests.Standalone;

/// <summary>Plain actor systems, with nothing of ours but two lines of settings.</summary>
public sealed class StoreDowningTests : IAsyncLifetime
{
    private readonly List<Cluster> _nodes = [];
    private readonly TestStore _store = new();

    private string Sqlite => _store.Hocon;

    [Fact]
    public async Task Of_two_the_younger_outlives_the_older()
    {
        var (ann, bob) = await PairAsync(Sqlite, Sqlite, () =>
            _store.Execute("SELECT count(*) FROM ac_life WHERE state = 'In'")
        );
        ann.System.Abort();
        await AloneAsync(bob);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Who_has_lost_both_links_and_store_stops_by_itself()
    {
        using var server = new PostgresServer();
        using var cable = new StoreCable(new NpgsqlConnectionStringBuilder(server.ConnectionString).Port);
        var (ann, bob) = await PairAsync(
            $"store.postgres = \"{server.ConnectionString};Port={cable.Port}\"",
            $"store.postgres = \"{server.ConnectionString}\"",
            () => server.Execute("SELECT count(*) FROM actorcluster.ac_life WHERE state = 'In'")
        );

        cable.Pull();
        await ((IRemoteActorRefProvider)ann.System.Provider).Transport.ManagementCommand(
            new SetThrottle(bob.SelfAddress, ThrottleTransportAdapter.Direction.Both, Blackhole.Instance)
        );

        await AloneAsync(bob);
        await ann.System.WhenTerminated.WaitAsync(TestCluster.DefaultTimeout);
    }

    [Fact]
    public async Task A_second_cluster_on_the_same_store_stops()
    {
        var ann = Start(Sqlite);
        await TestCluster.UntilAsync(
            "ann is in",
            () => _store.Execute("SELECT state FROM ac_life"),
            state => state is "In"
        );
        await Start($"{Sqlite}, downing.silent-after = 4s").System.WhenTerminated.WaitAsync(TestCluster.DefaultTimeout);
        await AloneAsync(ann);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(20)]
    public void Others_wait_for_as_long_as_a_node_takes_to_miss_its_links(int seconds) =>
        Assert.Equal(
            TimeSpan.FromSeconds(seconds),
            Make(
                Sqlite,
                akka: $"cluster.failure-detector.acceptable-heartbeat-pause = {seconds}s"
            ).DowningProvider.DownRemovalMargin
        );

    [Fact]
    public async Task A_referee_that_is_no_member_is_told()
    {
        var ann = Make($"{Sqlite}, downing {{ strategy = keep-referee, referee = dora }}", akka: "loglevel = WARNING");
        var log = new TestProbe(ann.System, new XunitAssertions());
        ann.System.EventStream.Subscribe(log, typeof(Akka.Event.Warning));
        ann.Join(ann.SelfAddress);
        await log.FishForMessageAsync(
            line =>
                $"{line}".Contains(
                    "actorcluster.downing.referee is 'dora', which is not a member",
                    StringComparison.Ordinal
                ),
            TestCluster.DefaultTimeout
        );
    }

    [Fact]
    public void Faults_name_keys_as_Akka_spells_them()
    {
        var refused = Assert.Throws<ConfigurationException>(() =>
            StandaloneOptions.Read(
                "actorcluster.downing { strategy = static-quorum, strict = on, stable-after = 1s, witnesses = [store] }"
            )
        );
        Assert.Equal(
            [
                "actorcluster.store is empty",
                "actorcluster.downing.quorum-size is 0",
                "actorcluster.downing.stable-after is 00:00:01",
            ],
            refused.Message.Split('\n').Select(line => line.Split(';')[0])
        );
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_nodes.Select(n => n.System.Terminate()));
        _store.Dispose();
    }

    private static Task<string> AloneAsync(Cluster node) =>
        TestCluster.UntilAsync(
            "it is up, and alone",
            () => node.IsTerminated ? "it has ended" : string.Join(' ', node.State.Members.Select(m => m.Status)),
            members => members == "Up"
        );

    private async Task<(Cluster, Cluster)> PairAsync(string first, string second, Func<object?> countIn)
    {
        var ann = Start(first);
        await AloneAsync(ann);
        var bob = Start(second, ann.SelfAddress);
        await TestCluster.UntilAsync("both are in", countIn, count => count is 2L);
        return (ann, bob);
    }

    private Cluster Start(string settings, Address? seed = null)
    {
        var node = Make(settings);
        node.Join(seed ?? node.SelfAddress);
        return node;
    }

    private Cluster Make(string settings, string akka = "")
    {
        var node = Cluster.Get(
            ActorSystem.Create(
                "plain",
                $$"""
                akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = cluster, remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0, applied-adapters = [trttl] } }
                akka.cluster.downing-provider-class = "ActorCluster.Standalone.StoreDowningProvider, ActorCluster.Runtime"
                akka { {{akka}} }
                actorcluster { {{settings}} }
                """
            )
        );
        _nodes.Add(node);
        return node;
    }
}
