using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway.Tests.Hosts;
using ActorCluster.Membership;

namespace ActorCluster.Gateway.Tests;

/// <summary>Gateways of several nodes before the same rooms.</summary>
public class SeveralNodesTests
{
    private static readonly string[] Rooms = [.. Enumerable.Range(1, 6).Select(i => $"room {i}")];

    [Theory]
    [InlineData(null)]
    [InlineData(1)]
    [InlineData(20260112)]
    public async Task Clients_on_different_nodes_see_one_order_whatever_becomes_of_the_pushes(int? seed)
    {
        var nodes = await StartAsync(3, new MemoryCluster { Pushes = new Pushes(seed) });
        var users = await ConnectAsync(nodes);
        var joins = await JoinAllAsync(users);
        await Task.WhenAll(
            users.SelectMany(user =>
                Rooms.Select(room =>
                    Task.Run(async () =>
                    {
                        for (var i = 0; i < 50; i++)
                            await user.Client.SayAsync(room, $"{user.Name} {room} {i}");
                    })
                )
            )
        );
        await EverybodySawAllAsync(nodes[0].Cluster, users, joins);
        await users[0].UntilPresentAsync(users[^1].Name, present: true); // From the first node to the last.
        foreach (var user in users)
            await user.DisposeAsync();
        foreach (var node in nodes)
            await node.DisposeAsync();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_node_that_stops_in_good_order_is_noticed_by_no_client_but_for_the_move(int stopped)
    {
        var nodes = await StartAsync(2, new MemoryCluster());
        var users = await ConnectAsync(nodes);
        var joins = await JoinAllAsync(users);
        var stop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var said = 0;
        var traffic = users
            .Select(user =>
                Task.Run(async () =>
                {
                    var i = 0;
                    // A call that throws fails the test: in an orderly stop no command may be refused or in doubt.
                    for (var after = 0; after < 20; after += stop.Task.IsCompleted ? 1 : 0)
                    {
                        foreach (var room in Rooms)
                            await user.Client.SayAsync(room, $"{user.Name} {room} {i}");
                        i++;
                        Interlocked.Increment(ref said);
                    }
                    return i;
                })
            )
            .ToList();
        await Eventually.IsAsync(
            "traffic flows",
            () => Volatile.Read(ref said) > 10 * users.Count || traffic.Any(t => t.IsFaulted),
            () => $"{said} rounds"
        );
        await nodes[stopped].StopAsync();
        stop.SetResult();
        var rounds = await Task.WhenAll(traffic).WaitAsync(TimeSpan.FromSeconds(60));
        await EverybodySawAllAsync(nodes[0].Cluster, users, joins);
        foreach (var (user, count) in users.Zip(rounds))
        {
            Assert.Empty(user.Ended);
            Assert.Equal(nodes[1 - stopped].Name, user.Client.Node);
            foreach (var room in Rooms)
            {
                var texts = nodes[0]
                    .Cluster.Room(room)
                    .Journal.Select(j => j.Event)
                    .OfType<SaidEvent>()
                    .Where(s => s.User == user.Name)
                    .Select(s => s.Text);
                Assert.Equal(Enumerable.Range(0, count).Select(i => $"{user.Name} {room} {i}"), texts);
            }
            await user.DisposeAsync();
        }
        await nodes[1 - stopped].DisposeAsync();
    }

    [Fact]
    public async Task A_join_names_the_stored_spelling_if_it_differs()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("a", new MemoryCluster()));
        await using var client = await RawClient.GreetAsync(node.Url, "ada");

        await client.SendAsync("""{"op":"cmd","id":1,"cmd":"join","room":"sales\u3000team"}""");
        Assert.Equal("sales team", (string?)(await client.NextAsync("ok"))["stored"]);
        await client.SendAsync("""{"op":"cmd","id":2,"cmd":"join","room":"sales team"}""");
        Assert.Null((await client.NextAsync("ok"))["stored"]);
    }

    [Fact]
    public async Task A_connected_client_learns_of_a_node_that_starts_later_or_gets_an_address()
    {
        var cluster = new MemoryCluster();
        await using var node = await TestNode.StartAsync(new MemoryHost("a", cluster));
        await using var client = await RawClient.GreetAsync(node.Url, "ada");

        cluster.Nodes = [.. cluster.Nodes, new ChatNode("b", "http://2"), new ChatNode("c", "")];
        Assert.Equal(["a", "b"], await NextHostsAsync());
        cluster.Nodes = [cluster.Nodes[0], new ChatNode("c", "http://3")];
        Assert.Equal(["a", "c"], await NextHostsAsync());

        async Task<IEnumerable<string?>> NextHostsAsync() =>
            (await client.NextAsync("spread"))["hosts"]!.AsArray().Select(host => (string?)host!["name"]);
    }

    [Fact]
    public async Task Hosts_are_told_in_the_configured_order_and_the_others_behind_them_by_age()
    {
        var cluster = new MemoryCluster();
        await using var node = await TestNode.StartAsync(new MemoryHost("b", cluster));
        cluster.Nodes =
        [
            new ChatNode("oldest", "http://1"),
            .. cluster.Nodes,
            new ChatNode("nowhere", ""),
            new ChatNode("a", "http://2"),
            new ChatNode("youngest", "http://3"),
        ];
        node.Host.HostOrder = ["a", "b", "never came"];
        await using var client = await RawClient.GreetAsync(node.Url, "ada");
        Assert.Equal(
            ["a", "b", "oldest", "youngest"],
            client.Welcome!["hosts"]!.AsArray().Select(h => (string?)h!["name"])
        );
        _ = node.LeaveAsync();
        Assert.Equal(
            ["a", "oldest", "youngest"],
            (await client.NextAsync("goaway"))["hosts"]!.AsArray().Select(h => (string?)h!["name"])
        );
    }

    [Theory]
    [InlineData(Hosting.Affinity.User, true, false)]
    [InlineData(Hosting.Affinity.Ip, true, true)]
    [InlineData(Hosting.Affinity.None, false, false)]
    public async Task Affinity_says_who_shares_an_order_and_a_node_that_goes_changes_nothing_else_in_it(
        Hosting.Affinity affinity,
        bool ofOneUser,
        bool ofOneAddress
    )
    {
        var cluster = new MemoryCluster();
        await using var node = await TestNode.StartAsync(new MemoryHost("own", cluster) { Affinity = affinity });
        cluster.Nodes =
        [
            .. cluster.Nodes,
            .. Enumerable.Range(1, 15).Select(i => new ChatNode($"n{i}", $"http://{i}")),
        ];
        await using RawClient ada = await RawClient.GreetAsync(node.Url, "ada"),
            phone = await RawClient.GreetAsync(node.Url, "ada"),
            bob = await RawClient.GreetAsync(node.Url, "bob");
        var order = Names(ada.Welcome!);
        Assert.Equal(
            (ofOneUser, ofOneAddress),
            (order.SequenceEqual(Names(phone.Welcome!)), order.SequenceEqual(Names(bob.Welcome!)))
        );

        node.Host.IsStranded = true;
        Assert.Equal(order.Except(["own"]), Names(await ada.NextAsync("goaway")));

        static List<string> Names(System.Text.Json.Nodes.JsonNode frame) =>
            [.. frame["hosts"]!.AsArray().Select(h => (string)h!["name"]!)];
    }

    private static async Task<ImmutableArray<TestNode>> StartAsync(int nodes, MemoryCluster cluster)
    {
        var started = ImmutableArray.CreateBuilder<TestNode>();
        for (var i = 1; i <= nodes; i++)
            started.Add(await TestNode.StartAsync(new MemoryHost($"node{i}", cluster)));
        return started.ToImmutable();
    }

    private static async Task<List<ChatUser>> ConnectAsync(IEnumerable<TestNode> nodes)
    {
        var users = new List<ChatUser>();
        foreach (var node in nodes)
            for (var i = 0; i < 2; i++)
                users.Add(await ChatUser.ConnectAsync($"user {users.Count}", node.Url));
        return users;
    }

    private static async Task<Dictionary<(string User, string Room), long>> JoinAllAsync(List<ChatUser> users)
    {
        var joins = new Dictionary<(string, string), long>();
        foreach (var user in users)
        foreach (var room in Rooms)
            joins[(user.Name, room)] = (await user.Client.JoinAsync(room)).Seq;
        return joins;
    }

    private static async Task EverybodySawAllAsync(
        MemoryCluster cluster,
        List<ChatUser> users,
        Dictionary<(string User, string Room), long> joins
    )
    {
        foreach (var room in Rooms)
        {
            var journal = cluster.Room(room).Journal;
            foreach (var user in users)
            {
                await user.UntilSeenAsync(room, journal[^1].Seq);
                user.SawTheJournal(room, joins[(user.Name, room)], journal);
            }
        }
    }
}
