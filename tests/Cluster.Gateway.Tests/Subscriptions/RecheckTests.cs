using System.Security.Claims;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Client;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// The application's policy decides about subscriptions when they open, and again when the application says so.
/// </summary>
public sealed class RecheckTests(SubscriptionNode node) : IClassFixture<SubscriptionNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");
    private readonly string _user = Guid.NewGuid().ToString("N");

    public static TheoryData<StreamTransport> Transports => [.. Enum.GetValues<StreamTransport>()];

    private IChatRooms Rooms => node.Get<IChatRooms>();

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task A_recheck_ends_the_subscription_that_the_policy_rejects_and_the_membership_stays(
        StreamTransport transport
    )
    {
        await JoinAndSayAsync();
        await using var stream = node.Subscribe(transport, _user, "room", _room, after: 1);
        Assert.Equal("item 2", await stream.NextAsync());
        Assert.Equal(0, await RecheckAsync());
        await Rooms.SayAsync(_room, _user, "still allowed");
        Assert.Equal("item 3", await stream.NextAsync());

        node.Policy.Forbid(_room, RoomWish.Read);
        Assert.Equal(1, await RecheckAsync());
        await Rooms.SayAsync(_room, _user, "secret");

        Assert.Equal("left NotAllowed", await stream.NextAsync());
        Assert.True(await IsInAsync(_room));
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task A_review_ends_a_subscription_when_the_policy_rejects_it_and_not_when_it_fails(
        StreamTransport transport
    )
    {
        await JoinAndSayAsync();
        await using var stream = node.Subscribe(transport, _user, "room", _room, after: 1);
        Assert.Equal("item 2", await stream.NextAsync());
        var reviews = node.Get<ClusterGateway>().Reviews;
        node.Policy.Set(_room, RoomWish.Read, () => throw new InvalidOperationException("The database is away."));
        await reviews.RunAsync(Environment.TickCount64 + Subscriber.ReviewEveryMs);
        await Rooms.SayAsync(_room, _user, "still allowed");
        Assert.Equal("item 3", await stream.NextAsync());

        node.Policy.Forbid(_room, RoomWish.Read);
        await reviews.RunAsync(Environment.TickCount64 + Subscriber.ReviewEveryMs);
        await Rooms.SayAsync(_room, _user, "secret");

        Assert.Equal("left NotAllowed", await stream.NextAsync());
    }

    [Fact]
    public async Task A_read_mark_asks_the_policy_unless_its_connection_is_subscribed()
    {
        await JoinAndSayAsync();
        await using var subscribed = await ChatUser.ConnectAsync(_user, node.Url);
        await using var other = await ChatUser.ConnectAsync(_user, node.Url);
        await subscribed.Client.JoinAsync(_room);

        node.Policy.Forbid(_room, RoomWish.Read);

        await subscribed.Client.MarkReadAsync(_room, 1);
        await RejectsAsync(other);
        await RecheckAsync();
        await RejectsAsync(subscribed);

        async Task RejectsAsync(ChatUser user) =>
            Assert.Equal(
                "NotAllowed",
                (await Assert.ThrowsAsync<CommandRefusedException>(() => user.Client.MarkReadAsync(_room, 2))).Code
            );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_subscription_ends_by_itself_after_the_policy_begins_to_reject_it()
    {
        await JoinAndSayAsync();
        await using var user = await ChatUser.ConnectAsync(_user, node.Url);
        await user.Client.JoinAsync(_room);

        node.Policy.Forbid(_room, RoomWish.Read);

        await Eventually.IsAsync("it ends", () => user.Ended.Count > 0, () => "it is open", TimeSpan.FromSeconds(90));
    }

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task A_subscription_that_opens_during_a_recheck_shows_nothing(StreamTransport transport)
    {
        await JoinAndSayAsync();
        var recheck = RecheckDuringNextReadAsync(_room);

        await using var stream = node.Subscribe(transport, _user, "room", _room, after: 1);

        Assert.Equal("left NotAllowed", await stream.NextAsync());
        Assert.Equal(0, await recheck);
    }

    [Fact]
    public async Task A_join_that_was_allowed_before_a_recheck_shows_nothing()
    {
        await JoinAndSayAsync();
        await using var client = await RawClient.GreetAsync(node.Url, _user);
        var recheck = RecheckDuringNextReadAsync(_room);

        Assert.Equal(
            "ok",
            (string?)(await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\",\"newest\":5"))["op"]
        );

        Assert.Equal("NotAllowed", (string?)(await client.NextAsync("left"))["code"]);
        await recheck;
    }

    [Fact]
    public async Task A_join_that_was_allowed_before_a_recheck_does_not_stay_in_the_conference()
    {
        var conference = ConferenceKey.Of(_room);
        await using var hub = await node.HubAsync(_user);
        var recheck = RecheckDuringNextReadAsync(conference);

        await hub.InvokeAsync<JsonElement>("Command", "join", new { conference = _room });

        Assert.Equal(0, await recheck);
        await Eventually.IsAsync(
            "the user has left",
            async () => !await IsInAsync(conference),
            () => "a participant",
            TimeSpan.FromSeconds(10)
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_recheck_ends_subscriptions_on_all_nodes()
    {
        using var folder = new TempFolder();
        await using var one = await RealNode.StartAsync(folder, after: services =>
            services.AddSingleton<IRoomPolicy>(node.Policy)
        );
        await using var two = await RealNode.StartAsync(folder, "node2", after: services =>
            services.AddSingleton<IRoomPolicy>(node.Policy)
        );
        await using var near = await RawClient.GreetAsync(one.Url, _user);
        await using var far = await RawClient.GreetAsync(two.Url, _user);
        foreach (var client in (RawClient[])[near, far])
            await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
        node.Policy.Forbid(_room, RoomWish.Read);

        var result = await one.Get<IClientSessions>().RecheckUserAsync(_user);
        await one.Get<IChatRooms>().SayAsync(_room, _user, "secret");

        Assert.Equal((2, 0), (result.Connections, result.Unreached.Count));
        foreach (var client in (RawClient[])[near, far])
        {
            var frame = await client.NextAsync();
            if ((string?)frame!["op"] == "rooms")
                frame = await client.NextAsync();
            Assert.Equal(("left", "NotAllowed"), ((string?)frame!["op"], (string?)frame["code"]));
        }
    }

    [Fact]
    public async Task A_policy_that_fails_during_a_recheck_ends_the_subscription()
    {
        await JoinAndSayAsync();
        await using var stream = node.Subscribe(StreamTransport.WebSocket, _user, "room", _room, after: 1);
        await stream.NextAsync();
        node.Policy.Set(_room, RoomWish.Read, () => throw new InvalidOperationException("The policy is down."));

        Assert.Equal(1, await RecheckAsync());

        Assert.Equal("left Unavailable", await stream.NextAsync());
    }

    [Fact]
    public async Task A_participant_who_may_no_longer_read_leaves_the_conference_even_without_listening()
    {
        var conference = ConferenceKey.Of(_room);
        await using var hub = await node.HubAsync(_user);
        await hub.InvokeAsync<JsonElement>("Command", "join", new { conference = _room });
        node.Policy.Forbid(conference, RoomWish.Read);

        Assert.Equal(1, await RecheckAsync());

        Assert.False(await IsInAsync(conference));
    }

    [Theory]
    [InlineData(StreamTransport.WebSocket)]
    [InlineData(StreamTransport.Sse)]
    public async Task A_member_whom_the_policy_rejects_cannot_subscribe(StreamTransport transport)
    {
        await JoinAndSayAsync();
        node.Policy.Forbid(_room, RoomWish.Read);

        await using var stream = node.Subscribe(transport, _user, "room", _room, after: 1);

        Assert.Equal("left NotAllowed", await stream.NextAsync());
    }

    [Fact]
    public async Task A_resume_is_retried_until_the_policy_answers()
    {
        await JoinAndSayAsync();
        node.Policy.Set(_room, RoomWish.Read, () =>
        {
            node.Policy.Allow(_room, RoomWish.Read);
            throw new InvalidOperationException("The policy is down.");
        });

        await using var stream = node.Subscribe(StreamTransport.WebSocket, _user, "room", _room, after: 1);

        Assert.Equal("item 2", await stream.NextAsync());
    }

    [Fact]
    public async Task A_leave_after_a_reconnect_shows_nothing_that_the_policy_rejects()
    {
        await JoinAndSayAsync();
        var mayAnswer = new TaskCompletionSource<string?>();
        node.Policy.Set(_room, RoomWish.Read, () => mayAnswer.Task);
        await using var client = await RawClient.GreetAsync(
            node.Url,
            _user,
            $$"""{"op":"hello","v":1,"rooms":[{"room":"{{_room}}","after":1}]}"""
        );
        await client.SendAsync($$"""{"op":"cmd","id":1,"cmd":"leave","room":"{{_room}}"}""");
        await client.AskAsync(2, "\"cmd\":\"ping\"");

        mayAnswer.SetResult("Not any more.");

        Assert.True((bool?)(await client.NextAsync("ok"))["cut"]);
    }

    [Theory]
    [InlineData(RoomWish.Speak, "\"cmd\":\"typing\"")]
    [InlineData(RoomWish.Speak, "\"cmd\":\"attach\",\"name\":\"a.png\",\"bytes\":5")]
    [InlineData(RoomWish.Read, "\"cmd\":\"file\",\"file\":\"0123456789abcdef0123456789abcdef\"")]
    [InlineData(RoomWish.Read, "\"cmd\":\"history\",\"after\":0,\"limit\":5")]
    public async Task The_commands_that_only_a_websocket_has_ask_the_policy(RoomWish wish, string command)
    {
        await using var client = await RawClient.GreetAsync(node.Url, _user);
        await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
        Assert.NotEqual("NotAllowed", (string?)(await client.AskAsync(2, $"{command},\"room\":\"{_room}\""))["code"]);

        node.Policy.Forbid(_room, wish);

        Assert.Equal("NotAllowed", (string?)(await client.AskAsync(3, $"{command},\"room\":\"{_room}\""))["code"]);
    }

    [Fact]
    public async Task A_renewed_token_is_checked_against_the_open_subscriptions()
    {
        await using var client = await RawClient.GreetAsync(node.Url, _user);
        await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");

        await client.SendAsync(
            $$"""{"op":"cmd","id":2,"cmd":"renew","accessToken":"{{_user}}/barred-from-{{_room}}"}"""
        );

        Assert.Equal("NotAllowed", (string?)(await client.NextAsync("left"))["code"]);
        await client.NextAsync("ok");
    }

    [Fact]
    public async Task A_renewal_for_which_the_policy_fails_has_no_effect_and_can_be_retried()
    {
        await JoinAndSayAsync();
        await using var client = await RawClient.GreetAsync(
            node.Url,
            _user,
            $$"""{"op":"hello","v":1,"rooms":[{"room":"{{_room}}","after":1}]}"""
        );
        await client.NextAsync("items");
        node.Policy.Set(_room, RoomWish.Read, () => throw new InvalidOperationException("The policy is down."));

        await client.SendAsync($$"""{"op":"cmd","id":1,"cmd":"renew","accessToken":"{{_user}}/second"}""");

        var answer = await client.NextAsync("err");
        Assert.Equal(("Unavailable", true), ((string?)answer["code"], (bool?)answer["retry"]));
        Assert.Equal(0, (await node.Get<IClientSessions>().DisconnectSessionAsync(_user, "second")).Connections);
        await Rooms.SayAsync(_room, _user, "still allowed");
        Assert.Equal(3, (int?)(await client.NextAsync("items"))["items"]![0]!["seq"]);
        node.Policy.Allow(_room, RoomWish.Read);
        Assert.Equal(
            "ok",
            (string?)(await client.AskAsync(2, $"\"cmd\":\"renew\",\"accessToken\":\"{_user}/second\""))["op"]
        );
    }

    [Fact]
    public async Task A_guest_who_may_no_longer_read_learns_no_names()
    {
        await node.Get<IConferences>().JoinAsync(_room, _user);
        await node.Get<IChatHost>().Store.SetDisplayNameAsync(_user, "Kim");
        var guest = new Caller(_user, new ClaimsPrincipal())
        {
            Guest = new GuestLink(_room, Generation: 0, DateTimeOffset.MaxValue),
        };
        var request = new UsersRequest([_user], Text: null, Limit: 0);
        var dispatcher = node.Get<ClusterGateway>().Dispatcher;
        Assert.Single((await dispatcher.DispatchAsync(guest, request)).Value);

        node.Policy.Forbid(ConferenceKey.Of(_room), RoomWish.Read);

        Assert.Empty((await dispatcher.DispatchAsync(guest, request)).Value);
    }

    [Fact]
    public async Task Declining_an_invitation_shows_nothing_of_a_room_that_the_policy_does_not_let_the_user_join()
    {
        await Rooms.CreateAsync(_room, "owner");
        await Rooms.SayAsync(_room, "owner", "secret");
        await Rooms.DoAsync(_room, "owner", RoomAct.Invite, _user);
        node.Policy.Forbid(_room, RoomWish.Join);
        await using var client = await RawClient.OpenAsync(node.Url, _user);

        await client.SendAsync($$"""{"op":"hello","v":1,"rooms":[{"room":"{{_room}}","after":1}]}""");
        await client.SendAsync($$"""{"op":"cmd","id":1,"cmd":"leave","room":"{{_room}}"}""");

        for (string? op = null; op != "ok"; )
        {
            op = (string?)(await client.NextAsync())!["op"];
            Assert.NotEqual("items", op);
        }
    }

    private async Task JoinAndSayAsync()
    {
        await Rooms.JoinAsync(_room, _user);
        await Rooms.SayAsync(_room, _user, "hello");
    }

    private async Task<int> RecheckAsync()
    {
        var result = await node.Get<IClientSessions>().RecheckUserAsync(_user);
        Assert.Empty(result.Unreached);
        return result.Connections;
    }

    /// <summary>
    /// The policy allows the next read, but only after it has changed its mind and a whole recheck has run.
    /// </summary>
    private Task<int> RecheckDuringNextReadAsync(string key)
    {
        var done = new TaskCompletionSource<int>();
        node.Policy.Set(key, RoomWish.Read, async () =>
        {
            node.Policy.Forbid(key, RoomWish.Read);
            done.SetResult(await RecheckAsync());
            return null;
        });
        return done.Task;
    }

    private async Task<bool> IsInAsync(string key) =>
        (await node.Get<IChatHost>().MembershipAsync(key, _user)).JoinedSeq > 0;
}
