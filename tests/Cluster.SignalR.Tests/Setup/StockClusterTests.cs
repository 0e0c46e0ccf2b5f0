using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;

namespace ActorCluster.SignalR.Tests;

public sealed class StockClusterTests(StockCluster cluster) : IClassFixture<StockCluster>
{
    private readonly string _group = Guid.NewGuid().ToString();

    public static MatrixTheoryData<HttpTransportType, string> Clients =>
        new([HttpTransportType.WebSockets, HttpTransportType.LongPolling], ["json", "messagepack"]);

    [Theory]
    [MemberData(nameof(Clients))]
    public async Task The_official_client_hears_asks_and_is_closed_across_nodes(
        HttpTransportType transport,
        string protocol
    )
    {
        var user = $"bob-{_group}";
        await using var ann = await cluster[0].ConnectAsync("ann", $"friends of {user}", transport);
        await using var bob = await cluster[1].ConnectAsync(user, _group, transport, protocol);
        var larger = new string('é', 400_000); // Than a frame of Akka.Remote.

        await ann.Hub.InvokeAsync("Say", _group, "hello");
        await ann.Hub.InvokeAsync("Whisper", user, "psst");
        await cluster[0].Clients.Group(_group).SendAsync("Said", larger);

        Assert.Equal(["hello", "psst", larger], await bob.HearAsync(3));
        var order = await ann.Hub.InvokeAsync<Order>("Ask", bob.Hub.ConnectionId);
        Assert.Equal(("tea", 3), (order.Item, order.Count));
        await cluster[0].Get<IHubDirectory<TestHub>>().CloseUserAsync(user, "Banned.");
        Assert.EndsWith("Banned.", (await bob.ClosedAsync())?.Message);
        Assert.Equal([$"{user} is offline"], await ann.HearAsync(1));
    }

    [Fact]
    public async Task What_a_hub_method_sends_reaches_its_caller_before_the_method_ends_the_connection()
    {
        for (var i = 0; i < 20; i++)
        {
            await using var ann = await cluster[0].ConnectAsync("ann", _group);

            await ann.Hub.SendAsync("SayAndHangUp", _group, "bye");

            Assert.Equal(["bye"], await ann.HearAsync(1));
        }
    }

    [Fact]
    public async Task A_hub_finds_a_user_offline_when_their_last_connection_ends()
    {
        await using var ann = await cluster[0].ConnectAsync("ann", "friends of eve");
        var eve = await cluster[1].ConnectAsync("eve", _group);

        await eve.DisposeAsync();

        Assert.Equal(["eve is offline"], await ann.HearAsync(1));
    }

    [Theory]
    [InlineData("json")]
    [InlineData("messagepack")]
    public async Task A_client_that_resumes_its_connection_gets_each_message_once(string protocol)
    {
        using var relay = new TcpRelay(cluster[1].Port);
        await using var bob = await cluster[1].ConnectAsync("bob", _group, protocol: protocol, resumingVia: relay);
        var id = bob.Hub.ConnectionId;

        for (var round = 0; round < 3; round++)
        {
            var texts = Enumerable.Range(200 * round, 200).Select(number => $"{number}").ToList();
            await SendAsync(texts[..100]);
            Assert.Equal(texts[..100], await bob.HearAsync(100));
            var swallowed = relay.SwallowAsync();
            await SendAsync(texts[100..]);
            await swallowed;
            relay.Reset();
            Assert.Equal(texts[100..], await bob.HearAsync(100));
        }

        Assert.Equal(id, bob.Hub.ConnectionId);
    }

    [Fact]
    public async Task A_reset_of_the_connection_between_nodes_loses_and_repeats_nothing()
    {
        await using var bob = await cluster[1].ConnectAsync("bob", _group);
        var dialled = cluster[0].Link.Connections + cluster[1].Link.Connections;
        var texts = Enumerable.Range(0, 3_000).Select(number => $"{number}").ToList();

        await SendAsync(texts[..1_000]);
        // Either node may have dialled the other.
        var swallowed = Task.WhenAny(cluster[0].Link.SwallowAsync(), cluster[1].Link.SwallowAsync());
        await SendAsync(texts[1_000..2_000]);
        await await swallowed;
        cluster[0].Link.Reset();
        cluster[1].Link.Reset();
        await SendAsync(texts[2_000..]);

        Assert.Equal(texts, await bob.HearAsync(texts.Count));
        Assert.True(cluster[0].Link.Connections + cluster[1].Link.Connections > dialled);
    }

    [Fact]
    public async Task A_node_that_joins_delivers_its_first_send_and_one_that_stops_its_last()
    {
        await using var ann = await cluster[0].ConnectAsync("ann", "friends of zoe");
        var late = await cluster.AddAsync();

        await late.Clients.Group("friends of zoe").SendAsync("Said", "first");
        await using var zoe = await late.ConnectAsync("zoe", _group);
        cluster.Nodes.Remove(late);
        await late.DisposeAsync();

        Assert.Equal(["first", "zoe is offline"], await ann.HearAsync(2));
        Assert.False(await cluster[0].Get<IHubDirectory<TestHub>>().IsOnlineAsync("zoe"));
    }

    /// <summary>As reported for Redis in dotnet/aspnetcore#56032.</summary>
    [Fact]
    public async Task Broadcasts_arrive_after_a_node_had_no_connection_for_a_while()
    {
        for (var i = 0; i < 5; i++)
        {
            await using var bob = await cluster[1].ConnectAsync("bob", _group);
            await cluster[0].Clients.All.SendAsync("Said", $"{i}");
            Assert.Equal([$"{i}"], await bob.HearAsync(1));
        }
    }

    /// <summary>As reported for Redis in SignalR/SignalR#3549 and #3240.</summary>
    [Fact]
    public async Task A_group_change_returns_after_a_flood_and_to_a_caller_that_blocks()
    {
        await using var bob = await cluster[1].ConnectAsync("bob", "elsewhere");
        for (var i = 0; i < 200_000; i++)
            await cluster[0].Clients.Group(_group).SendAsync("Said", "to nobody");

        await bob.Hub.InvokeAsync("JoinBlocking", _group);
        await SendAsync(["to bob"]);

        Assert.Equal(["to bob"], await bob.HearAsync(1));
    }

    private Task SendAsync(List<string> texts) =>
        Task.WhenAll(texts.ConvertAll(text => cluster[0].Clients.Group(_group).SendAsync("Said", text)));
}
