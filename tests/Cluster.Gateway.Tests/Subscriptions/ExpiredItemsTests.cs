using System.Text.Json;
using ActorCluster.ChatRooms;
using Microsoft.AspNetCore.SignalR.Client;

namespace ActorCluster.Gateway.Tests;

/// <summary>Every transport says where a room continues when the items after a cursor have expired.</summary>
public sealed class ExpiredItemsTests(SubscriptionNode node) : IClassFixture<SubscriptionNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    public static TheoryData<StreamTransport> Transports => [.. Enum.GetValues<StreamTransport>()];

    private IChatRooms Rooms => node.Get<IChatRooms>();

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task A_stream_says_where_it_continues_after_expired_items(StreamTransport transport)
    {
        await ExpireAsync(head: 5);
        await Rooms.SayAsync(_room, "ann", "kept");

        await using var ann = node.Subscribe(transport, "ann", "room", _room, after: 2);

        Assert.Equal("skip 5", await ann.NextAsync());
        Assert.Equal("item 6", await ann.NextAsync());
    }

    [Fact]
    public async Task A_stream_whose_items_have_all_expired_says_so_before_the_next_one_comes()
    {
        await ExpireAsync(head: 4);
        await using var ann = node.Subscribe(StreamTransport.Sse, "ann", "room", _room, after: 1);

        Assert.Equal("skip 4", await ann.NextAsync());
        await Rooms.SayAsync(_room, "ann", "new");
        Assert.Equal("item 5", await ann.NextAsync());
    }

    [Fact]
    public async Task A_page_of_history_says_where_it_begins_after_expired_items()
    {
        await ExpireAsync(head: 5);
        await Rooms.SayAsync(_room, "ann", "kept");
        await using var hub = await node.HubAsync("ann");

        Assert.Equal(
            6,
            (int?)(await node.HttpAsync("ann", HttpMethod.Get, $"rooms/{_room}/messages?after=2"))["begins"]
        );
        Assert.Equal(6, (int?)(await node.HttpAsync("ann", HttpMethod.Get, $"rooms/{_room}/messages"))["begins"]);
        Assert.Null((await node.HttpAsync("ann", HttpMethod.Get, $"rooms/{_room}/messages?after=5"))["begins"]);
        var page = await hub.InvokeAsync<JsonElement>(
            "Command",
            "history",
            new
            {
                room = _room,
                after = 2,
                limit = 10,
            }
        );
        Assert.Equal(6, page.GetProperty("begins").GetInt32());
    }

    /// <summary>Rows are written with the real time, so exactly those that exist now expire.</summary>
    private async Task ExpireAsync(int head)
    {
        await Rooms.JoinAsync(_room, "ann");
        for (var seq = 2; seq <= head; seq++)
            await Rooms.SayAsync(_room, "ann", "old");
        node.Clock.SetUtcNow(DateTimeOffset.UtcNow + SubscriptionNode.Retention);
    }
}
