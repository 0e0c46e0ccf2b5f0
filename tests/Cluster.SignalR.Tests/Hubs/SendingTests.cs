using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.SignalR.Tests;

public sealed class SendingTests
{
    private static readonly object?[] s_hello = ["hello"];

    private static readonly Dictionary<string, Func<HubLifetimeManager<TestHub>, Task>> s_sends = new()
    {
        ["all"] = hub => hub.SendAllAsync("Said", s_hello),
        ["all but"] = hub => hub.SendAllExceptAsync("Said", s_hello, ["a", "c", "unknown"]),
        ["connection"] = hub => hub.SendConnectionAsync("b", "Said", s_hello),
        ["connections"] = hub => hub.SendConnectionsAsync(["a", "d", "d", "unknown"], "Said", s_hello),
        ["group"] = hub => hub.SendGroupAsync("red", "Said", s_hello),
        ["group but"] = hub => hub.SendGroupExceptAsync("red", "Said", s_hello, ["b"]),
        ["groups"] = hub => hub.SendGroupsAsync(["red", "blue"], "Said", s_hello),
        ["user"] = hub => hub.SendUserAsync("ann", "Said", s_hello),
        ["users"] = hub => hub.SendUsersAsync(["bob", "ann", "bob"], "Said", s_hello),
        ["unknown connection"] = hub => hub.SendConnectionAsync("unknown", "Said", s_hello),
        ["group in another case"] = hub => hub.SendGroupAsync("RED", "Said", s_hello),
    };

    [Theory]
    [InlineData("all", "abcd")]
    [InlineData("all but", "bd")]
    [InlineData("connection", "b")]
    [InlineData("connections", "ad")]
    [InlineData("group", "abc")]
    [InlineData("group but", "ac")]
    [InlineData("groups", "abccd")]
    [InlineData("user", "ac")]
    [InlineData("users", "abc")]
    [InlineData("unknown connection", "")]
    [InlineData("group in another case", "")]
    public async Task From_any_node_a_send_reaches_whom_it_reaches_without_a_backplane(string send, string expected)
    {
        var net = await MemoryNet.StartAsync();
        var plain = new DefaultHubLifetimeManager<TestHub>(NullLogger<DefaultHubLifetimeManager<TestHub>>.Instance);
        var onCluster = await ConnectAsync(net[0].Hub, net[1].Hub, net[2].Hub);
        var alone = await ConnectAsync(plain, plain, plain);

        foreach (
            var (hub, clients) in new[]
            {
                (plain, alone),
                (net[0].Hub, onCluster),
                (net[1].Hub, onCluster),
                (net[2].Hub, onCluster),
            }
        )
        {
            await s_sends[send](hub);
            await hub.SendAllAsync("End", []);
            var reached = "";
            foreach (var client in clients)
                reached += string.Concat((await client.ReadAsync()).Select(_ => client.Connection.ConnectionId));
            Assert.Equal(expected, reached);
        }

        async Task<List<FakeClient>> ConnectAsync(params HubLifetimeManager<TestHub>[] hubs)
        {
            List<FakeClient> clients = [];
            foreach (
                var (id, user, node, protocol, groups) in new[]
                {
                    ("a", "ann", 0, "json", "red"),
                    ("b", "bob", 1, "messagepack", "red red"),
                    ("c", "ann", 2, "json", "red blue"),
                    ("d", null, 1, "json", "blue"),
                }
            )
            {
                clients.Add(
                    new FakeClient(
                        id,
                        user,
                        net[0].Get<IHubProtocolResolver>().GetProtocol(protocol, null)!,
                        hubs[node]
                    )
                );
                await hubs[node].OnConnectedAsync(clients[^1].Connection);
                foreach (var group in groups.Split(' '))
                    await hubs[0].AddToGroupAsync(id, group);
            }
            return clients;
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_group_change_holds_on_a_third_node_as_soon_as_it_returns(int changer)
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a");

        for (var i = 0; i < 200; i++)
        {
            await net[changer].Hub.AddToGroupAsync("a", $"g{i}");
            await net[2].Hub.SendGroupAsync($"g{i}", "Said", ["in"]);
            await net[2].Hub.SendAllAsync("End", []);
            Assert.Equal(["in"], await ann.ReadAsync());
            await net[changer].Hub.RemoveFromGroupAsync("a", $"g{i}");
            await net[2].Hub.SendGroupAsync($"g{i}", "Said", ["out"]);
        }
    }

    [Fact]
    public async Task One_sender_has_one_order_over_groups_users_and_connections()
    {
        var net = await MemoryNet.StartAsync();
        FakeClient[] clients =
        [
            await net[0].ConnectAsync("a", "ann", groups: "red"),
            await net[1].ConnectAsync("b", "ann", "messagepack", "red"),
        ];
        var (hub, texts) = (net[0].Hub, Enumerable.Range(0, 4_000).Select(i => $"{i}").ToList());

        var sends = texts
            .Select(
                (text, i) =>
                    (i % 4) switch
                    {
                        0 => hub.SendGroupAsync("red", "Said", [text]),
                        1 => hub.SendUserAsync("ann", "Said", [text]),
                        2 => Task.WhenAll(
                            hub.SendConnectionAsync("a", "Said", [text]),
                            hub.SendConnectionAsync("b", "Said", [text])
                        ),
                        _ => hub.SendAllAsync("Said", [text]),
                    }
            )
            .ToList();
        await hub.SendAllAsync("End", []);

        foreach (var client in clients)
            Assert.Equal(texts, await client.ReadAsync());
        await Task.WhenAll(sends);
    }

    [Fact]
    public async Task A_node_without_a_recipient_gets_no_byte()
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[1].ConnectAsync("a", "ann", groups: "red");
        await net[2].ConnectAsync("b", "bob", groups: ["red", "blue"]);
        var before = net[2].BytesReceived;

        await net[0].Hub.SendGroupExceptAsync("red", "Said", s_hello, ["b"]);
        await net[0].Hub.SendUserAsync("ann", "Said", s_hello);
        await net[0].Get<HubLifetimeManager<OtherHub>>().SendAllAsync("Said", s_hello);
        await net[0].Hub.SendConnectionAsync("a", "End", []);

        Assert.Equal(2, (await ann.ReadAsync()).Count);
        await net.SettleAsync();
        Assert.Equal(before, net[2].BytesReceived);
    }

    [Fact]
    public async Task A_node_that_joins_later_learns_the_groups_and_a_closed_connection_leaves_them()
    {
        var net = await MemoryNet.StartAsync(nodes: 1);
        var (ann, bob) = (await net[0].ConnectAsync("a", groups: "red"), await net[0].ConnectAsync("b", groups: "red"));

        var late = await net.AddAsync();
        await bob.DisconnectAsync();
        await late.Hub.AddToGroupAsync("b", "red");
        await late.Hub.SendGroupAsync("red", "End", []);

        Assert.Empty(await ann.ReadAsync());
        await net.SettleAsync();
        Assert.Equal([new HubClient("a", null)], await late.Directory.ConnectionsAsync("red"));
    }

    [Fact]
    public async Task A_message_that_cannot_be_serialized_fails_its_sender_and_no_client()
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[1].ConnectAsync("a");

        await Assert.ThrowsAsync<NotSupportedException>(() => net[0].Hub.SendAllAsync("Said", [typeof(int)]));

        await net[0].Hub.SendAllAsync("End", []);
        Assert.Empty(await ann.ReadAsync());
    }
}
