using System.Collections.Concurrent;
using System.Security.Claims;
using ActorCluster.ChatRooms;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests.Authorization;

/// <summary>A policy that is a scoped service, and may be slow or fail.</summary>
public sealed class ScopedPolicyTests(ScopedPolicyTests.App app) : IClassFixture<ScopedPolicyTests.App>
{
    private const string Hello = """{"text":"hello"}""";

    [Theory]
    [InlineData("room", "rooms")]
    [InlineData("conference", "conferences")]
    public async Task A_join_that_would_create_is_asked_about_as_a_creation(string kind, string route)
    {
        var address = $"\"{kind}\":\"new\"";

        Assert.Equal("NotAllowed", await app.CodeAsync("gil", $"PUT {route}/new/members/me"));
        Assert.Equal("NotAllowed", await app.SocketAsync("gil", "join", address));
        Assert.Equal("NotAllowed", await app.HubAsync("gil", "join", address));
        Assert.Equal("ok", await app.CodeAsync("sue/staff", $"PUT {route}/new/members/me"));
        Assert.Equal("ok", await app.CodeAsync("gil", $"PUT {route}/new/members/me"));
    }

    [Fact]
    public async Task Each_request_has_a_scope_of_its_own()
    {
        await app.HttpAsync("sue/staff", "POST rooms/scopes");

        var codes = await Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => app.CodeAsync("sue/staff", "POST rooms/scopes/messages", Hello))
        );

        Assert.All(codes, code => Assert.Equal("ok", code));
    }

    [Theory]
    [InlineData("throws")]
    [InlineData("hangs")]
    public async Task A_failure_rejects_in_the_same_way_by_every_transport(string room)
    {
        var codes = await Task.WhenAll(
            app.CodeAsync("sue/staff", $"POST rooms/{room}"),
            app.SocketAsync("sue/staff", "create", $"\"room\":\"{room}\""),
            app.HubAsync("sue/staff", "create", $"\"room\":\"{room}\"")
        );

        Assert.All(codes, code => Assert.Equal("Unavailable (retry)", code));
        Assert.Null(await app.Get<IChatRooms>().InfoAsync(room));
    }

    [Fact]
    public async Task Commands_keep_their_order_although_the_first_is_decided_last()
    {
        await using var socket = await RawClient.GreetAsync(app.Url, "sue/staff");
        await socket.SendAsync("""{"op":"cmd","id":1,"cmd":"create","room":"slow"}""");
        await socket.SendAsync("""{"op":"cmd","id":2,"cmd":"say","room":"slow","text":"second"}""");

        var history = await socket.AskAsync(3, """ "cmd":"members","room":"slow","limit":5 """);

        Assert.Equal("ok", (string?)history["op"]);
        Assert.Equal(["", "second"], (await app.Get<IChatRooms>().HistoryAsync("slow")).Select(entry => entry.Text));
    }

    [Fact]
    public async Task A_retry_of_what_took_effect_succeeds_although_the_policy_would_now_reject_it()
    {
        var first = await app.HttpAsync("sue/staff", "POST rooms/quota", key: "one");

        var again = await app.HttpAsync("sue/staff", "POST rooms/quota", key: "one");
        var other = await app.HttpAsync("sue/staff", "POST rooms/quota", key: "two");

        Assert.Equal(1, (int)first["seq"]!);
        Assert.Equal(first.ToJsonString(), again.ToJsonString());
        Assert.Equal("NotAllowed", (string?)other["code"]);
    }

    [Fact]
    public async Task An_admin_who_is_no_member_unpins_and_gets_the_description_and_the_members()
    {
        var rooms = app.Get<IChatRooms>();
        await rooms.CreateAsync("pinned", "sue", title: "Plans");
        var seq = (await rooms.SayAsync("pinned", "sue", "hello")).Seq;
        await rooms.PinMessageAsync("pinned", "sue", seq);

        Assert.Equal("NotInRoom", await app.CodeAsync("gil", $"DELETE rooms/pinned/pins/{seq}"));
        Assert.Equal("ok", await app.CodeAsync("ada/admin", $"DELETE rooms/pinned/pins/{seq}"));
        Assert.Empty(await rooms.PinnedMessagesAsync("pinned"));
        Assert.Equal("Plans", (string?)(await app.HttpAsync("ada/admin", "GET rooms/pinned"))["title"]);
        Assert.Single((await app.HttpAsync("ada/admin", "GET rooms/pinned/members"))["members"]!.AsArray());
        Assert.Equal("NotInRoom", await app.CodeAsync("ada/admin", "GET rooms/pinned/messages"));
        Assert.Equal("NotInRoom", await app.CodeAsync("ada/admin", "GET rooms/nowhere"));
    }

    public sealed class App : PolicyApp
    {
        private protected override void Register(IServiceCollection services) =>
            services.AddSingleton<ConcurrentDictionary<string, bool>>().AddScoped<IRoomPolicy, OnlyStaffCreates>();
    }

    /// <summary>Like a <c>DbContext</c>, it must not be used twice at once.</summary>
    private sealed class OnlyStaffCreates(ConcurrentDictionary<string, bool> created) : IRoomPolicy
    {
        private int _calls;

        public async ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        )
        {
            if (room == "throws" || Interlocked.Increment(ref _calls) > 1)
                throw new InvalidOperationException("It has failed.");
            await Task.Delay(
                room == "hangs" ? Timeout.Infinite
                    : room == "slow" && wish == RoomWish.Create ? 100
                    : 10,
                CancellationToken.None
            );
            Interlocked.Decrement(ref _calls);
            return wish switch
            {
                RoomWish.Create when !user.IsInRole("staff") => "Only staff can create rooms.",
                RoomWish.Create when room == "quota" && !created.TryAdd(room, true) => "You have enough rooms.",
                _ => null,
            };
        }
    }
}
