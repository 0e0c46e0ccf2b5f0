using System.Security.Claims;
using System.Threading.Channels;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests.Authorization;

public sealed class NoticePolicyTests
{
    [Fact]
    public async Task Handlers_are_called_only_for_those_whom_the_policy_lets_read_with_their_latest_claims()
    {
        using var folder = new TempFolder();
        var calls = Channel.CreateUnbounded<string>();
        await using var node = await RealNode.StartAsync(
            folder,
            after: services => services.AddSingleton<IRoomPolicy, StaffAndKim>().AddSingleton(calls.Writer),
            kinds: akka => akka.WithNoticeHandler<Recorder>("notices").WithMissedMessageHandler<Recorder>("missed"),
            configure: options => options.Inbox.NoticeDelay = TimeSpan.FromSeconds(5),
            map: app => app.MapClusterApi()
        );
        var rooms = node.Get<IChatRooms>();
        using var http = new HttpClient { BaseAddress = node.Url };
        foreach (var signIn in (string[])["bob/staff", "eve/staff", "eve/dismissed"])
            await http.GetStringAsync($"/api/chat/rooms?user={signIn}");
        foreach (var user in (string[])["ann", "bob", "eve", "kim", "lou"])
            await rooms.JoinAsync("plans", user);

        // A room's messages are handled in order, and the denied users come first.
        await rooms.SayAsync("plans", "ann", "@eve @lou");
        await rooms.SayAsync("plans", "ann", "@bob @kim");

        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var called = await calls.Reader.ReadAllAsync(limit.Token).Take(4).ToListAsync();
        Assert.Equal(["missed bob", "missed kim", "notice bob", "notice kim"], called.Order());
    }

    private sealed class StaffAndKim : RoomPolicy
    {
        public override ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        ) => new(user.HasClaim("sid", "staff") || user.Identity?.Name == "kim" ? null : "Only for staff.");
    }

    private sealed class Recorder(ChannelWriter<string> calls) : INoticeHandler, IMissedMessageHandler
    {
        public async Task HandleAsync(UnreadNotice notice, CancellationToken cancel) =>
            await calls.WriteAsync($"notice {notice.User}", cancel);

        public async Task HandleAsync(MissedMessage missed, CancellationToken cancel) =>
            await calls.WriteAsync($"missed {missed.User}", cancel);
    }
}
