using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.History.Transfers;

namespace ActorCluster.Tests.History;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class TransferFeedTests(ITestOutputHelper output)
{
    private const string Lobby = "acme.lobby";
    private const string Ann = "acme.ann";

    [Fact]
    public async Task What_handlers_write_moves_too_and_each_notice_is_sent_once()
    {
        using var server = new PostgresServer();
        ConcurrentQueue<string> noticed = [];
        await using var first = NetWith(TimeSpan.FromMinutes(10), noticed);
        await using var second = NetWith(TimeSpan.FromSeconds(1), noticed);
        await using var third = NetWith(TimeSpan.FromSeconds(1), noticed);
        var (a, b, c) = (Start(first, "a"), Start(second, "b"), Start(third, "c"));
        await Task.WhenAll(a.ServesWithAsync(), b.ServesWithAsync(), c.ServesWithAsync());
        await a.Rooms.JoinAsync(Lobby, Ann);
        await TellAsync(a, "acme.bob");
        await TestCluster.UntilAsync("Bob has missed it", () => noticed.Contains("acme.bob is offline"));

        var pass = await SendAsync(a, b, null);
        await a.Rooms.JoinAsync(Lobby, "acme.cy");
        await a.Rooms.JoinAsync(Lobby, "acme.di");
        pass = await SendAsync(a, b, pass, isLast: true);

        Assert.True(pass.IsComplete);
        Assert.True(await a.Get<IRoomTransfers>().TryRemoveAsync(Prefix));
        await TestCluster.UntilAsync("Bob is told", () => noticed.Contains("acme.bob"));
        var all = await b.Get<IRoomTransfers>().SendLastAsync(Prefix, Stream.Null);
        await TestCluster.UntilAsync(
            "no notice is pending",
            () => b.Get<IRoomTransfers>().SendAsync(Prefix, Stream.Null),
            sent => sent.Events == all.Events
        );
        await SendAsync(b, c, null, isLast: true);
        await TellAsync(c, "acme.eve");
        await TestCluster.UntilAsync("Eve is told", () =>
            noticed.Count >= 4 && noticed.Contains("acme.eve is offline")
        );
        Assert.Equal(["acme.bob", "acme.bob is offline", "acme.eve", "acme.eve is offline"], noticed.Order());
        Assert.Equal(
            ["Welcome, acme.cy", "Welcome, acme.di"],
            (await c.Rooms.HistoryAsync(Lobby))
                .Where(entry => entry.Kind == RoomEntryKind.Said)
                .Select(entry => entry.Text)
        );

        TestNode Start(TestNet net, string name)
        {
            server.Execute($"CREATE DATABASE {name}");
            return net.Start(name, $"{server.ConnectionString};Database={name}");
        }
    }

    [Fact]
    public async Task A_user_has_time_to_reconnect_before_a_transferred_message_counts_as_missed()
    {
        using var server = new PostgresServer();
        server.Execute("CREATE DATABASE other");
        ConcurrentQueue<string> noticed = [];
        await using var first = NetWith(TimeSpan.FromMinutes(10), []);
        await using var second = NetWith(TimeSpan.FromMinutes(10), noticed);
        var (a, b) = (
            first.Start("a", server.ConnectionString),
            second.Start("b", $"{server.ConnectionString};Database=other")
        );
        await Task.WhenAll(a.ServesWithAsync(), b.ServesWithAsync());
        await TellAsync(a, "acme.bob");
        using var pass = new MemoryStream();
        await a.Get<IRoomTransfers>().SendLastAsync(Prefix, pass);
        await Task.Delay(MissedMessages.Delay / 2); // The pass is on its way.

        var since = Stopwatch.StartNew();
        await b.Get<IRoomTransfers>().ReceiveAsync(Prefix, new MemoryStream(pass.ToArray()));

        await TestCluster.UntilAsync("Bob has missed it", () => noticed.Contains("acme.bob is offline"));
        Assert.InRange(since.Elapsed, MissedMessages.Delay, TimeSpan.MaxValue);
    }

    private static async Task TellAsync(TestNode node, string user)
    {
        await node.Rooms.JoinAsync(RoomName.Direct(Ann, user), Ann);
        await node.Rooms.SayAsync(RoomName.Direct(Ann, user), Ann, "hello");
    }

    private TestNet NetWith(TimeSpan noticeDelay, ConcurrentQueue<string> noticed) =>
        new(output)
        {
            With = akka =>
                akka.WithFeedHandler<Greeter>("greeter")
                    .WithNoticeHandler<Reminder>("reminder")
                    .WithMissedMessageHandler<Reminder>("missed"),
            Settings = (_, options) => options.Inbox.NoticeDelay = noticeDelay,
            Services = (_, services) => services.AddSingleton(noticed),
        };

    private sealed class Greeter(IChatRooms rooms) : IFeedHandler
    {
        public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            if (feedEvent is not { Room: Lobby, Entry: { Kind: RoomEntryKind.Joined, User: not Ann and var user } })
                return;
            await Task.Delay(500, cancel);
            await rooms.PostSystemMessageAsync(Lobby, new($"Welcome, {user}"), once: feedEvent.Id, cancel);
        }
    }

    private sealed class Reminder(ConcurrentQueue<string> noticed) : INoticeHandler, IMissedMessageHandler
    {
        public Task HandleAsync(MissedMessage missed, CancellationToken cancel)
        {
            noticed.Enqueue($"{missed.User} is offline");
            return Task.CompletedTask;
        }

        public Task HandleAsync(UnreadNotice notice, CancellationToken cancel)
        {
            if (notice.Message.Text == "hello")
                noticed.Enqueue(notice.User);
            return Task.CompletedTask;
        }
    }
}
