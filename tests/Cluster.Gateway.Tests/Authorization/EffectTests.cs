using System.Collections.Concurrent;
using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests.Authorization;

/// <summary>
/// Which wishes each request asks about. The user owns the room, and message 2 is theirs and message 4 another's.
/// </summary>
public sealed class EffectTests(EffectTests.App app) : IClassFixture<EffectTests.App>
{
    [Theory]
    [InlineData("PUT rooms/R/members/me", null, "Join Read")]
    [InlineData("PUT rooms/R-new/members/me", null, "Create Join Read")]
    [InlineData("POST rooms/R-new", null, "Create Read")]
    [InlineData("POST direct/R-new", null, "Create Join Read")]
    [InlineData("DELETE rooms/R/members/me", null, "")]
    [InlineData("POST rooms/R/messages", """{"text":"a"}""", "Speak")]
    [InlineData("PATCH rooms/R/messages/2", """{"text":"a"}""", "Speak")]
    [InlineData("PUT rooms/R/messages/4/reactions/x", null, "Speak")]
    [InlineData("DELETE rooms/R/messages/2", null, "")]
    [InlineData("DELETE rooms/R/messages/4", null, "Moderate")]
    [InlineData("PUT rooms/R/pins/4", null, "Moderate")]
    [InlineData("PUT rooms/R/data", """{"type":"t","data":1}""", "Speak Moderate")]
    [InlineData("POST rooms/R/actions", """{"act":"invite","whom":"kay"}""", "Invite")]
    [InlineData("POST rooms/R/actions", """{"act":"topic","text":"a"}""", "Moderate")]
    [InlineData("GET rooms/R", null, "Read")]
    [InlineData("GET rooms/R/messages", null, "Read")]
    [InlineData("GET rooms/R/members", null, "Read")]
    [InlineData("GET rooms/R/pins", null, "Read")]
    [InlineData("PUT rooms/R/read", """{"seq":2}""", "Read")]
    [InlineData("GET rooms/R/search?text=a", null, "Search Read")]
    [InlineData("PUT direct/kay/block", null, "")]
    [InlineData("GET conferences/R", null, "Read")]
    [InlineData("POST conferences/R/actions", """{"act":"hand"}""", "")]
    [InlineData("POST conferences/R/actions", """{"act":"mute"}""", "")]
    [InlineData("POST conferences/R/actions", """{"act":"lock"}""", "Moderate")]
    [InlineData("POST conferences/R/actions", """{"act":"invite","whom":"kay"}""", "Invite")]
    [InlineData("POST conferences/R/guest-links", null, "Moderate")]
    public async Task A_request_needs_each_of_its_effects_and_no_other(string request, string? body, string wishes)
    {
        var user = await OwnerAsync();
        var needed = wishes.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Enum.Parse<RoomWish>).ToList();
        request = request.Replace("/R", $"/{user}", StringComparison.Ordinal);

        foreach (var wish in needed)
        {
            app.Denied[user] = [wish];
            Assert.Equal($"No {wish}.", (string?)(await app.HttpAsync(user, request, body))["detail"]);
        }

        app.Denied[user] = [.. Enum.GetValues<RoomWish>().Except(needed)];
        Assert.Equal("ok", await app.CodeAsync(user, request, body));
    }

    [Theory]
    [InlineData("GET search?text=words", "found", RoomWish.Search)]
    [InlineData("GET search?text=words", "found", RoomWish.Read)]
    [InlineData("GET rooms", "rooms", RoomWish.List)]
    [InlineData("GET directory", "listed", RoomWish.List)]
    [InlineData("GET directory", "listed", RoomWish.Join)]
    [InlineData("GET all-rooms", "rooms", RoomWish.List)]
    public async Task A_list_leaves_out_the_rooms_that_the_policy_rejects(string request, string list, RoomWish wish)
    {
        var user = await OwnerAsync();
        Assert.NotEmpty((await app.HttpAsync($"{user}/admin", request))[list]!.AsArray());

        app.Denied[user] = [wish];

        Assert.Empty((await app.HttpAsync($"{user}/admin", request))[list]!.AsArray());
    }

    [Fact]
    public async Task Only_the_first_message_of_a_conversation_needs_a_join()
    {
        app.Denied["customer"] = [RoomWish.Join];
        const string Hello = """{"text":"hello"}""";

        Assert.Equal("NotAllowed", await app.CodeAsync("customer", "POST direct/agent/messages", Hello));
        await app.HttpAsync("agent", "PUT direct/customer/members/me");
        Assert.Equal("ok", await app.CodeAsync("customer", "POST direct/agent/messages", Hello));
    }

    private async Task<string> OwnerAsync()
    {
        var user = Guid.NewGuid().ToString("N");
        var rooms = app.Get<IChatRooms>();
        await rooms.CreateAsync(user, user);
        await rooms.SayAsync(user, user, "own words");
        await rooms.JoinAsync(user, "other");
        await rooms.SayAsync(user, "other", "other words");
        await app.Get<IConferences>().JoinAsync(user, user);
        return user;
    }

    public sealed class App : PolicyApp
    {
        internal ConcurrentDictionary<string, RoomWish[]> Denied { get; } = [];

        private protected override void Register(IServiceCollection services) =>
            services.AddSingleton<IRoomPolicy>(new Denying(Denied));

        private protected override void SetLimits(LimitOptions limits) =>
            limits.PolicyTimeout = TimeSpan.FromSeconds(30);
    }

    private sealed class Denying(ConcurrentDictionary<string, RoomWish[]> denied) : RoomPolicy
    {
        public override ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        ) => new(denied.GetValueOrDefault(user.Identity!.Name!, []).Contains(wish) ? $"No {wish}." : null);
    }
}
