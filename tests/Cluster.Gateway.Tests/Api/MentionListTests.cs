using System.Security.Claims;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Gateway.Tests.Authorization;
using ActorCluster.Storage;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>The list of mentions by each transport, on a real node. Each test has users of its own.</summary>
public sealed class MentionListTests(MentionListTests.App app) : IClassFixture<MentionListTests.App>
{
    private readonly IChatRooms _rooms = app.Get<IChatRooms>();

    [Fact]
    public async Task Clients_page_through_the_rooms_that_the_policy_lets_them_read()
    {
        foreach (var room in (string[])["one", "unreadable", "two"])
            await MentionAsync(room, "ann", "bob");
        await using var bob = await ChatUser.ConnectAsync("bob", app.Url);

        var first = await bob.Client.MentionsAsync(limit: 1);
        var second = await bob.Client.MentionsAsync(first.Before);
        var byHttp = await app.HttpAsync("bob", "GET mentions?limit=1");
        var nextByHttp = await app.HttpAsync("bob", $"GET mentions?cursor={byHttp["next"]}");

        Assert.Equal(
            [("two", "@bob"), ("one", "@bob")],
            first.Found.Concat(second.Found).Select(found => (found.Room, found.Item.Text))
        );
        Assert.Equal(
            ["two", "one"],
            new[] { byHttp, nextByHttp }.Select(page => (string?)Assert.Single(page["found"]!.AsArray())!["room"])
        );
        Assert.Equal((0, (JsonNode?)null), (second.Before, nextByHttp["next"]));
        Assert.Equal("ok", await app.HubAsync("bob", "mentions", "\"limit\":1"));
        Assert.Equal(3, (await _rooms.MentionsOfAsync("bob")).Messages.Count);
    }

    [Fact]
    public async Task A_limit_out_of_range_is_rejected_by_every_transport()
    {
        Assert.Equal("BadCommand", await app.CodeAsync("cat", "GET mentions?limit=101"));
        Assert.Equal("BadCommand", await app.SocketAsync("cat", "mentions", "\"limit\":101"));
        Assert.Equal("BadCommand", await app.HubAsync("cat", "mentions", "\"limit\":101"));
    }

    [Fact]
    public async Task The_node_stores_mentions_by_itself_and_an_erasure_deletes_them()
    {
        await MentionAsync("erased", "dan", "eve");
        await MentionAsync("erased", "eve", "dan");
        await Eventually.IsAsync(
            "both are stored",
            () => CountAsync().GetAwaiter().GetResult() == 2,
            () => "they are not"
        );

        await app.Get<IUserData>().EraseAsync("eve");
        await _rooms.JoinAsync("erased", "eve");

        Assert.Equal(0, await CountAsync());
        Assert.Empty((await _rooms.MentionsOfAsync("eve")).Messages);
        Assert.Empty((await _rooms.MentionsOfAsync("dan")).Messages);

        async Task<long> CountAsync()
        {
            var store = ((ChatHost)app.Get<IChatHost>()).ActorSetup.Journal.Store;
            var count = new StoreStatement(
                $"SELECT count(*) FROM {new MentionTables(store).Mentions} WHERE room = 'room/erased'"
            );
            return (await new StoreReader(store).ReadAsync(count, row => row.GetInt64(0)))[0];
        }
    }

    private async Task MentionAsync(string room, string author, string user)
    {
        await _rooms.JoinAsync(room, author);
        await _rooms.JoinAsync(room, user);
        await _rooms.SayAsync(room, author, $"@{user}");
    }

    public sealed class App : PolicyApp
    {
        private protected override void Register(IServiceCollection services) =>
            services.AddSingleton<IRoomPolicy, OneRoomIsUnreadable>();
    }

    private sealed class OneRoomIsUnreadable : IRoomPolicy
    {
        public ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        ) => new(room == "unreadable" && wish == RoomWish.Read ? "It is not for you." : null);
    }
}
