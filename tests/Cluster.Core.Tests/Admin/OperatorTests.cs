using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Jobs;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Admin;

public sealed class OperatorTests(ITestOutputHelper output)
{
    private const string Controllers = "controllers",
        Why = "node why";

    [Fact]
    public async Task Modes_move_rooms_clients_and_the_controller_while_people_talk()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithJob<Errand>(),
            Settings = (name, options) =>
                (options.Node.Clients, options.Descriptions["bob"]) = ($"http://{name}", "大阪"),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await net.JoinRoomsAsync(ann);
        await ann.ShowsAsync("rooms", "room node", "room7 ann");
        var bob = (await net.StartInOrderAsync("bob"))[0];
        await bob.ShowsAsync("moves", "from to why", "ann bob ann had more than its share");

        await bob.DoAsync("mode", "node=BOB", "mode=controller");
        await ann.ShowsAsync(Controllers, "before node why", "ann bob it is in controller mode");
        Assert.Contains(
            "bob is in controller mode",
            (await ann.TryAsync("switch", "to=ann")).Reason,
            StringComparison.Ordinal
        );

        await ann.DoAsync("mode", "node=bob", "mode=front end");
        await ann.DoAsync("mode", "node=ann", "mode=back-end");
        await Assert.ThrowsAsync<ArgumentException>(() => ann.TryAsync("mode", "node=ann", "mode=frontend"));
        await ann.ShowsAsync("nodes", "name description mode shards", "bob 大阪 FrontEnd 0");
        await ann.ShowsAsync(Controllers, "node term", "ann 3");
        await net.SayInRoomsAsync(bob);
        Assert.Equal([new("ann", ""), new("bob", "http://bob", "大阪")], bob.Node.Nodes.ToList());

        await new[] { ann, bob }.SetAsync("Modes:bob");
        Assert.StartsWith(
            "There is no room",
            (await ann.TryAsync("move", "room=Room7", "to=bob")).Reason,
            StringComparison.Ordinal
        );
        await ann.DoAsync("move", "room=room7", "to=bob");
        await ann.ShowsAsync("rooms", "room node before", "room7 bob ann");
        Assert.Equal(["room7"], await ann.SeeAsync("rooms", "room", "node=bob", "find=M7"));
        Assert.Equal(["room10", "room11"], await ann.SeeAsync("rooms", "room", "after=room/room1", "limit=2"));
        await net.SayInRoomsAsync(ann);
        await bob.ShowsAsync("audit", "who through what outcome", "olga ann switch node-controller to ann not done");
        var slip = new AdminArguments(new Dictionary<string, string?> { ["my password"] = null });
        await Assert.ThrowsAsync<ArgumentException>(() => ann.Get<IOperator>().ActAsync("olga", "settings", slip));
        await bob.ShowsAsync("audit", "what outcome", "reset a key that is not known to be set refused");
    }

    [Fact]
    public async Task Without_fail_over_the_controller_waits_for_its_node_or_for_a_switch()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithJob<Errand>(),
            Settings = (name, options) => options.Failover.AtShutdown = name != "ann",
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var bob = nodes[1];
        await nodes[0].StopAsync();
        await bob.ShowsAsync(Controllers, Why, "it waits for ann");
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await bob.ShowsAsync(Controllers, "node term", "ann 2");

        await new[] { ann, bob }.SetAsync("Failover:Enabled=false");
        await ann.CrashAsync();
        await bob.ServesWithAsync();
        await bob.ShowsAsync(
            "decisions",
            "decision inputs",
            "ann is lost: its process has ended, says bob its lock in the database was free"
        );
        await bob.ShowsAsync(Controllers, Why, "it waits for ann");
        await bob.DoAsync("switch", "to=bob");
        await bob.ShowsAsync(Controllers, Why, "bob it was switched");

        ann = (await net.StartInOrderAsync("ann"))[0];
        await bob.StopAsync();
        await ann.DoAsync("mode", "node=ann", "mode=controller");
        await ann.ShowsAsync(Controllers, "node", "ann");
    }

    [Fact]
    public async Task Drains_and_modes_together_leave_a_node_for_rooms_and_one_for_clients()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, options) => options.Node.Roles = name == "ann" ? "reports, search" : "",
        };
        var ann = (await net.StartInOrderAsync("ann", "bob"))[0];
        Assert.Equal(["reports", "search"], Akka.Cluster.Cluster.Get(ann.System).SelfRoles.Order());
        await ann.DoAsync("drain", "node=ann");
        await TestNet.UntilAsync("balancers are to pass ann by", () => ann.Get<IGatewayNode>().IsDraining);

        await Assert.ThrowsAsync<ArgumentException>(() => ann.TryAsync("mode", "node=bob", "mode=frontend"));
        await ann.DoAsync("mode", "node=bob", "mode=backend");
        await TestNet.UntilAsync("balancers keep ann", () => !ann.Get<IGatewayNode>().IsDraining);
    }

    [Fact]
    public async Task A_rolling_restart_applies_a_changed_runtime_setting_and_its_removal()
    {
        var size = 5;
        await using var net = new TestNet(output)
        {
            Settings = (_, options) => options.Jobs.ControllerRequestSize = size,
        };
        var nodes = (await net.StartInOrderAsync("ann", "bob")).ToArray();

        foreach (var (next, index, expected) in new[] { (9, 1, 9), (0, 0, 9), (0, 1, 0) })
        {
            size = next;
            await nodes[index].StopAsync();
            await (nodes[index] = net.Start(nodes[index].Name)).ServesWithAsync(nodes[1 - index]);
            Assert.Equal(expected, nodes[index].Node.Membership!.Snapshot.Live.Options.Jobs.ControllerRequestSize);
        }
    }

    [Fact]
    public async Task A_node_that_cannot_obey_is_refused_with_the_difference_until_the_tool_takes_that_back()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, options) => options.Affinity = name == "ann" ? Affinity.User : Affinity.Ip,
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        using var store = new TestStore(ann.Node.Store);
        store.Execute("""UPDATE ac_setting SET version = 7, ordered = '{"Cluster:Jobs:Colour":"red"}'""");

        Assert.Equal(ExitCodes.Rejected, await net.Start("bob").Ended);
        await net.NotedAsync(
            "cannot apply the cluster's settings, version 7: Cluster:Jobs:Colour is not a known setting"
        );

        Assert.Equal(
            8,
            (int?)(await ToolTests.JsonAsync("settings", "reset", "jobs:colour", "--store", net.Store))["version"]
        );
        var bob = (await net.StartInOrderAsync("bob"))[0];
        Assert.Equal(Affinity.Ip, bob.Get<IGatewayNode>().Affinity);
        await TestNet.UntilAsync("ann follows", () => ann.Get<IGatewayNode>().Affinity == Affinity.Ip);
        Assert.Equal(new("Cluster:Affinity", "User", "Ip"), Assert.Single(ann.Status.Settings.Differences));

        Assert.Contains(
            "left for clients",
            (
                await ToolTests.RunAsync(
                    "settings",
                    "set",
                    "Modes:ann=BackEnd",
                    "Modes:bob=BackEnd",
                    "--store",
                    net.Store
                )
            ).Said,
            StringComparison.Ordinal
        );

        bob.CutStore();
        Assert.NotNull((await bob.Get<IOperator>().ViewAsync("overview", AdminArguments.Empty))["storeFault"]);
        Assert.Equal(["ann", "bob"], await bob.SeeAsync("nodes", "name"));
    }

    [Fact]
    public void The_configuration_in_a_bundle_has_no_secret()
    {
        const string Secret = "hunter2";
        var shown = ViewFormat
            .Configuration(
                new ClusterOptions
                {
                    Secret = Secret,
                    Store = { Postgres = $"Host=db;Password={Secret}" },
                    Media = { Secret = Secret, TurnSecret = Secret },
                    Downing = { Witnesses = $"https://witness/{Secret}" },
                    Notify =
                    {
                        Mail = { Password = Secret, Server = $"smtp://a:{Secret}@mail" },
                        Webhook = { Url = $"https://hooks/{Secret}", Secret = Secret },
                    },
                    Hooks = { NodeStart = ["/bin/mount", Secret] },
                    Checkers = { ["db"] = new() { Run = ["/bin/psql", Secret] } },
                    Schedules = { ["export"] = new() { Input = Secret } },
                }
            )
            .ToJsonString();
        Assert.DoesNotContain(Secret, shown, StringComparison.Ordinal);
        Assert.Contains("/bin/mount", shown, StringComparison.Ordinal);
    }
}
