using System.Security.Claims;
using ActorCluster.Client;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// Finding things, blocking, other devices and daily meetings, through the .NET client and a real node. Each test has
/// users of its own.
/// </summary>
public sealed class EverydayTests(EverydayTests.Server server) : IClassFixture<EverydayTests.Server>
{
    private static readonly string s_team = RoomAddress.Private("team-0123456789abcdef");

    [Fact]
    public async Task A_search_has_filters_pages_and_threads()
    {
        await using var ann = await ConnectAsync("ann");
        await using var bob = await ConnectAsync("bob");
        foreach (var room in (string[])["one", "two"])
            await Task.WhenAll(ann.Client.JoinAsync(room), bob.Client.JoinAsync(room));
        var root = await ann.Client.SayAsync("one", "Der Fußweg ist rot");
        await bob.Client.SayAsync("two", "roter FUSSWEG");
        var reply = await bob.Client.ReplyAsync("one", root, "ja");

        var first = await ann.Client.SearchAsync("rot fussw", limit: 1);
        var second = await ann.Client.SearchAsync("rot fussw", before: first.Before);

        Assert.Equal(["two", "one"], first.Found.Concat(second.Found).Select(found => found.Room));
        Assert.Equal([root], await SeqsAsync(new() { Text = "fussweg", Author = "ann" }));
        Assert.Equal([reply], await SeqsAsync(new() { Room = "one", ReplyTo = root }));
        Assert.Empty(await SeqsAsync(new() { Text = "fussweg", Until = DateTimeOffset.UtcNow.AddDays(-1) }));
        Assert.Equal(ErrorCodes.BadCommand, await CodeAsync(SeqsAsync(new() { Text = new string('x', 10_000) })));

        async Task<IEnumerable<long>> SeqsAsync(MessageSearch search) =>
            (await ann.Client.FindMessagesAsync(search)).Found.Select(found => found.Item.Seq);
    }

    [Fact]
    public async Task The_directory_lists_what_the_policy_lets_a_user_join()
    {
        await using var boss = await ConnectAsync("boss");
        await using var cat = await ConnectAsync("cat");
        await boss.Client.CreateAsync("plans-open");
        await boss.Client.DoAsync("plans-open", "title", text: "Open plans");
        await boss.Client.CreateAsync("plans-board");

        Assert.Equal(
            [new ListedRoom("plans-open", "Open plans", "", 1)],
            (await cat.Client.DirectoryAsync("PLANS")).Rooms
        );
        Assert.Equal(2, (await boss.Client.DirectoryAsync("plans")).Rooms.Count);
    }

    [Fact]
    public async Task A_blocked_user_can_neither_write_nor_invite_and_a_conversation_that_is_left_is_hidden()
    {
        await using var lea = await ConnectAsync("lea");
        await using var max = await ConnectAsync("max");
        await max.Client.JoinAsync(RoomAddress.Direct("lea"));
        await max.Client.CreateAsync(s_team);

        await lea.Client.BlockAsync("max");
        await lea.Client.LeaveAsync(RoomAddress.Direct("max"));

        Assert.Equal(ErrorCodes.Blocked, await CodeAsync(max.Client.SayAsync(RoomAddress.Direct("lea"), "hello?")));
        Assert.Equal(ErrorCodes.Blocked, await CodeAsync(max.Client.DoAsync(s_team, "invite", "lea")));
        Assert.Equal(["max"], await lea.Client.BlockedAsync());
        Assert.Empty(await lea.Client.RoomsAsync());
        await lea.Client.BlockAsync("max", isOff: true);
        await max.Client.SayAsync(RoomAddress.Direct("lea"), "@lea sorry");
        await max.Client.DoAsync(s_team, "invite", "lea");
        Assert.Equal(
            [(0, 0), (1, 1)],
            (await lea.Client.RoomsAsync()).Select(room => (room.Unread, room.Mentions)).Order()
        );
        Assert.Equal(["lea"], (await max.Client.InvitedAsync(s_team)).Select(invited => invited.User));
    }

    [Fact]
    public async Task The_other_connections_of_a_user_learn_of_a_join_and_a_read()
    {
        await using var laptop = await RawClient.GreetAsync(server.Node.Url, "uma");
        await using var phone = await ConnectAsync("uma");
        await Eventually.IsAsync(
            "uma is online",
            () => phone.Client.PresenceAsync(["uma"]).GetAwaiter().GetResult().Online.Count == 1,
            () => "offline"
        );

        var joined = await phone.Client.JoinAsync("umas");
        await laptop.NextAsync("rooms");
        await phone.Client.MarkReadAsync("umas", joined.Seq);
        await laptop.NextAsync("rooms");
    }

    [Fact]
    public async Task A_second_device_takes_a_call_over_and_the_first_is_told()
    {
        await using var laptop = await ConnectAsync("kim");
        await using var phone = await ConnectAsync("kim");
        var (first, ended) = (laptop.Client.Conference("call"), new TaskCompletionSource<RoomEnded>());
        first.Ended += end => ended.TrySetResult(end);
        await first.JoinAsync();

        await phone.Client.Conference("call").JoinAsync();

        Assert.Equal(ErrorCodes.OtherDevice, (await ended.Task.WaitAsync(TimeSpan.FromSeconds(30))).Code);
        Assert.Equal(
            ["kim"],
            (await phone.Client.Conference("call").StateAsync()).People.Select(person => person.User)
        );
    }

    [Fact]
    public async Task The_daily_meeting_keeps_its_name_and_each_day_has_its_own_chat()
    {
        await using var host = await ConnectAsync("hanna");
        await using var guest = await ConnectAsync("gus");
        var (hers, his) = (host.Client.Conference("daily"), guest.Client.Conference("daily"));
        await hers.ScheduleAsync(new() { Lobby = true });
        await hers.RescheduleAsync(DateTimeOffset.UtcNow.AddHours(1));
        await hers.DoAsync("invite", "gus");
        Assert.True(Assert.Single(await guest.Client.RoomsAsync()).IsInvited);
        await his.JoinAsync();
        await his.SayAsync("monday");
        await hers.DeleteAsync(await his.SayAsync("rude"));
        await hers.DoAsync("end");

        Assert.Equal(["monday", ""], await TextsAsync());
        await hers.ScheduleAsync(new() { Lobby = false });
        Assert.Equal(ErrorCodes.NotInRoom, await CodeAsync(TextsAsync()));
        await his.JoinAsync();
        await his.SayAsync("tuesday");
        Assert.Equal(["tuesday"], await TextsAsync());

        async Task<IEnumerable<string?>> TextsAsync() =>
            (await his.HistoryAsync(0, 100))
                .Items.Where(item => item.Kind == RoomItemKind.Message)
                .Select(item => item.Text);
    }

    private static async Task<string> CodeAsync(Task refused) =>
        (await Assert.ThrowsAsync<CommandRefusedException>(() => refused)).Code;

    private Task<ChatUser> ConnectAsync(string user) => ChatUser.ConnectAsync(user, server.Node.Url);

    public sealed class Server : IAsyncLifetime
    {
        private readonly TempFolder _folder = new();

        internal RealNode Node { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Node = await RealNode.StartAsync(_folder, after: services =>
                services
                    .AddSingleton<IRoomPolicy>(new BoardPolicy())
                    .Configure<ClusterGatewayOptions>(options => options.ListsPublicRooms = true)
            );

        public async ValueTask DisposeAsync()
        {
            await Node.DisposeAsync();
            _folder.Dispose();
        }
    }

    private sealed class BoardPolicy : IRoomPolicy
    {
        public ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        ) => new(room == "plans-board" && user.Identity!.Name != "boss" ? "For the board only." : null);
    }
}
