using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using Xunit.Abstractions;

namespace ActorCluster.Design.Tests;

/// <summary>Presence, rooms and conferences are sharded actors, which go on elsewhere if their node crashes.</summary>
public sealed class ShardingTests(ITestOutputHelper output) : ThreeNodes(output)
{
    [Fact]
    public async Task Presence_is_spread_over_the_nodes_and_survives_one()
    {
        await using var cluster = new TestCluster(Output);
        var nodes = await StartAsync(cluster);
        var presence = nodes[2].Get<IPresence>();
        var users = Enumerable.Range(10, 90).Select(number => $"user{number}").ToList();
        var connections = users.ConvertAll(presence.Hold);
        await AwaitAssertAsync(async () => Assert.Equal(users, await presence.OnlineAsync(users)), Patience);
        var hosts = await HostsAsync(nodes, "presence");
        Assert.True(hosts.Length > 1);

        var others = await CrashAsync(hosts[0], nodes);

        await AwaitAssertAsync(
            async () => Assert.Equal(users, await others[0].Get<IPresence>().OnlineAsync(users)),
            Patience
        );
        connections.ForEach(connection => connection.Dispose());
    }

    [Fact]
    public async Task A_room_runs_on_one_node_and_survives_it()
    {
        await using var cluster = new TestCluster(Output);
        var nodes = await StartAsync(cluster);
        await nodes[0].Rooms.JoinAsync("lobby", "eve");
        await nodes[1].Rooms.SayAsync("lobby", "eve", "before");
        var host = Assert.Single(await HostsAsync(nodes, "room", "lobby"));

        var others = await CrashAsync(host, nodes);

        await others[0].Rooms.SayAsync("lobby", "eve", "after");
        Assert.Single(await HostsAsync(others, "room", "lobby"));
        Assert.Equal(
            ["before", "after"],
            (await others[1].Rooms.HistoryAsync("lobby", after: 1)).Select(entry => entry.Text)
        );
    }

    [Fact]
    public async Task A_conference_runs_on_one_node_and_survives_it()
    {
        await using var cluster = new TestCluster(Output) { With = akka => akka.WithConferences() };
        var nodes = await StartAsync(cluster);
        await nodes[0].Get<IConferences>().JoinAsync("standup", "eve");
        var host = Assert.Single(await HostsAsync(nodes, "conference", "standup"));

        var others = await CrashAsync(host, nodes);

        await others[0].Get<IConferences>().JoinAsync("standup", "dan");
        Assert.Single(await HostsAsync(others, "conference", "standup"));
        var view = await others[1].Get<IConferences>().ViewAsync("standup");
        Assert.Equal(["dan", "eve"], view!.People.Select(person => person.Name).Order());
    }
}
