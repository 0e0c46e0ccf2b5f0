using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Diagnosis;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Testing;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Diagnostics;

public sealed class NodeDiagnosticsTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_region_without_coordinator_is_told_and_its_node_begins_anew()
    {
        await using var net = Net(noCoordinatorAfterSeconds: 6);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await net.JoinRoomsAsync(ann);

        ann.System.Stop(
            await ann.System.ActorSelection("/system/sharding/roomCoordinator").ResolveOne(TestCluster.DefaultTimeout)
        );

        await net.NotedAsync("ann Error: The region room on ann cannot find a coordinator");
        await TestCluster.UntilAsync("ann serves anew", () => (ann.Lives, ann.IsServing), found => found == (2, true));
        await net.SayInRoomsAsync(ann);
    }

    [Fact]
    public async Task Nodes_that_hash_differently_have_an_entity_twice_and_readiness_and_check_say_so()
    {
        await using var net = Net();
        var nodes = await net.StartInOrderAsync("ann", "bob");
        foreach (var node in nodes)
            await (await RegionAsync(node, shard: node.Name)).Ask("order-17", TestCluster.DefaultTimeout);

        await NotReadyAsync(nodes[0], "Entities of order are running twice");
        await TestCluster.UntilAsync(
            "check says it",
            () => ToolTests.RunAsync("check", "--store", net.Store),
            run => run.Code == 1 && run.Said.Contains("different shards", StringComparison.Ordinal)
        );
        Assert.Equal([1, 1], nodes.Select(n => n.Lives));
    }

    [Fact]
    public async Task Two_nodes_that_run_one_shard_begin_anew()
    {
        await using var net = Net();
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var hostShard = typeof(ShardRegion)
            .Assembly.GetTypes()
            .Single(t => t.FullName!.EndsWith("ShardCoordinator+HostShard", StringComparison.Ordinal));

        foreach (var node in nodes)
        {
            var region = await RegionAsync(node, "one");
            await region.Ask(Activator.CreateInstance(hostShard, "one")!, TestCluster.DefaultTimeout); // As from a coordinator that has lost its state.
            await region.Ask("order-17", TestCluster.DefaultTimeout);
        }

        await TestCluster.UntilAsync(
            "both begin anew",
            () => nodes.Select(n => n.Lives),
            lives => lives.All(l => l == 2)
        );
        await TestCluster.ServeAsync(nodes);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_journal_without_its_key_takes_no_write_until_it_is_mended_as_told()
    {
        using var server = new PostgresServer();
        await using var net = Net();
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");

        server.Execute(
            """
            ALTER TABLE actorcluster.ac_journal DROP CONSTRAINT ac_journal_persistence_id_sequence_number_key;
            INSERT INTO actorcluster.ac_journal SELECT 999, persistence_id, sequence_number, deleted, created, identifier, manifest, message FROM actorcluster.ac_journal WHERE persistence_id = 'room/raku'
            """
        );

        var mend = (await NotReadyAsync(ann, "ac_journal has no unique key")).Reason.Split("Run: ")[1];
        await Assert.ThrowsAsync<ChatRoomException>(() => ann.Rooms.SayAsync("raku", "eve", "refused"));
        Assert.Contains(ann.Status.Findings, f => f.Kind == "two-writers");
        Assert.Matches(
            "(?s)Two owners have written room/raku, from event 1 on.*fsync = off",
            (await ToolTests.RunAsync("check", "--store", $"postgres:{server.ConnectionString}")).Said
        );
        Assert.Contains(
            ": 1 up",
            (await ToolTests.RunAsync("status", "--store", $"postgres:{server.ConnectionString}")).Said,
            StringComparison.Ordinal
        );
        server.Execute($"DELETE FROM actorcluster.ac_journal WHERE ordering = 999; {mend}");
        Assert.Equal(2, (await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "taken"))).Seq);
    }

    [Fact]
    public async Task Settings_that_are_dangerous_together_are_warnings()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, o) => (o.Downing.Strategy, o.Downing.QuorumSize) = ("static-quorum", 2),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        Assert.Equal(
            [(false, "Cluster:Downing:QuorumSize")],
            ann.Status.Findings.Select(f => (f.IsFault, f.Text.Split(' ')[0]))
        );
    }

    private static Task<IActorRef> RegionAsync(TestNode node, string shard) =>
        ClusterSharding
            .Get(node.System)
            .StartAsync("order", Props.Create<Echo>(), ClusterShardingSettings.Create(node.System), new AllIn(shard));

    private static Task<NodeReadiness> NotReadyAsync(TestNode node, string why) =>
        TestCluster.UntilAsync(
            why,
            () => node.Get<IGatewayNode>().Readiness,
            ready => ready is (false, var reason) && reason.StartsWith(why, StringComparison.Ordinal)
        );

    private TestNet Net(int noCoordinatorAfterSeconds = 20) =>
        new(output)
        {
            Times = times =>
                times with
                {
                    DiagnosticsInterval = TimeSpan.FromSeconds(0.5),
                    NoCoordinatorAfter = TimeSpan.FromSeconds(noCoordinatorAfterSeconds),
                },
        };

    private sealed class AllIn(string shard) : IMessageExtractor
    {
        public string? EntityId(object message) => message as string;

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => shard;

        public string ShardId(string entityId, object? messageHint = null) => shard;
    }
}
