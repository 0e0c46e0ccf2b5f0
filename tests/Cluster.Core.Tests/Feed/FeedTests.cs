using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Feed;

public sealed class FeedTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<FeedEvent> _handled = [];
    private readonly ConcurrentQueue<MissedMessage> _missed = [];
    private Func<FeedEvent, Task> _before = _ => Task.CompletedTask;
    private int _pushes;

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_handler_gets_every_event_in_each_rooms_order_although_its_node_crashes()
    {
        using var server = new PostgresServer();
        await using var net = Net(akka => akka.WithFeedHandler<Recorder>("audit"));
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        var bob = net.Start("bob", server.ConnectionString);
        await TestCluster.ServeAsync(ann, bob);
        await net.JoinRoomsAsync(bob);

        for (var round = 0; round < 60; round++)
        {
            await net.SayInRoomsAsync(bob);
            if (round != 30)
                continue;
            await TestCluster.UntilAsync("the feed runs on ann", () => _handled.Count, count => count > 100);
            await ann.CrashAsync();
        }

        await TestCluster.UntilAsync(
            "all events are handled",
            () => _handled.DistinctBy(e => e.Id).Count(),
            count => count == 12 * 61
        );
        Assert.All(_handled.GroupBy(e => e.Room), room =>
            Assert.Equal(Enumerable.Range(1, 61), room.Select(e => (int)e.Entry.Seq).Distinct())
        );
    }

    [Fact]
    public async Task A_handler_that_throws_or_hangs_gets_the_event_again_and_continues_after_a_restart()
    {
        var (attempts, isBroken) = (0, true);
        await using var net = Net(akka =>
            akka.WithConferences()
                .WithFeedHandler<Recorder>("stuck", feed =>
                    feed.Timeout = isBroken ? TimeSpan.FromMilliseconds(300) : TestCluster.DefaultTimeout
                )
        );
        _before = e =>
            e.Entry.Text != "poison" || !isBroken ? Task.CompletedTask
            : Interlocked.Increment(ref attempts) == 2 ? new TaskCompletionSource().Task
            : throw new InvalidOperationException("The handler is broken.");
        var node = (await net.StartInOrderAsync("ann"))[0];
        await node.Rooms.JoinAsync("lobby", "eve");
        await node.Rooms.SayAsync("lobby", "eve", "poison");
        var edited = await node.Rooms.SayAsync("lobby", "eve", "first");
        await node.Rooms.EditAsync("lobby", "eve", edited.Seq, "second");

        await TestCluster.UntilAsync("the event is tried after it has hung", () => attempts, count => count > 2);
        await TestCluster.UntilAsync("the lag is measured", () => LagOf("stuck"), lag => lag > 2);
        await TestCluster.UntilAsync(
            "the operator is warned",
            () => node.Status.Findings,
            found => found.Any(f => f.Text.Contains("stuck", StringComparison.Ordinal))
        );
        await node.StopAsync();

        // On a busy machine, the call for the join exceeds the short timeout too, and is repeated.
        Assert.Equal([1], _handled.Select(e => e.Entry.Seq).Distinct());
        _handled.Clear();
        isBroken = false;
        node = (await net.StartInOrderAsync("ann"))[0];
        await TestCluster.UntilAsync("the room is handled", () => _handled.Count, count => count == 3);
        await node.Get<IConferences>().ScheduleAsync("standup", "eve");

        await TestCluster.UntilAsync("the conference is handled", () => _handled.Count, count => count == 4);
        Assert.Equal(["poison", "second", "second", ""], _handled.Select(e => e.Entry.Text));
        Assert.Equal(
            (ConferenceEntryKind.Scheduled, "standup"),
            (_handled.Last().Conference!.Kind, RoomName.DisplayOf(_handled.Last().Room))
        );
        await TestCluster.UntilAsync("the lag is gone", () => LagOf("stuck"), lag => lag == 0);
    }

    [Fact]
    public async Task Offline_users_who_were_mentioned_or_written_to_are_reported()
    {
        await using var net = Net(akka => akka.WithMissedMessageHandler<Recorder>("push"));
        var node = (await net.StartInOrderAsync("ann"))[0];
        var (rooms, direct) = (node.Rooms, RoomName.Direct("eve", "away"));
        foreach (var user in (string[])["eve", "away", "online", "reader", "silent", "u17", "kim", "kim ray"])
            await rooms.JoinAsync("lobby", user);
        await node.Get<IChatHost>().Store.SetDisplayNameAsync("u17", "Ann Lee");
        await rooms.JoinAsync(direct, "eve");
        using var connection = node.Get<IPresence>().Hold("online");

        await rooms.JoinAsync("lobby", "blocker");
        await rooms.SayAsync(RoomName.Direct("eve", "blocker"), "eve", "just before the block");
        await rooms.BlockAsync("blocker", "eve");
        await rooms.SayAsync("lobby", "eve", "@blocker, @silent-film, `@silent` and https://example.org/@silent");
        await rooms.JoinAsync("lobby", "田中");
        await rooms.SayAsync("lobby", "eve", "＠田中 さん");
        var regretted = await rooms.SayAsync("lobby", "eve", "@silent oops");
        await rooms.DeleteAsync("lobby", "eve", regretted.Seq);
        var mention = await rooms.SayAsync(
            "lobby",
            "eve",
            "@AWAY, @online, @reader, @stranger, @eve, @kim ray and @ann lee: look"
        );
        await rooms.ReadUpToAsync("lobby", "kim ray", mention.Seq);
        await rooms.ReadUpToAsync("lobby", "reader", mention.Seq);
        await rooms.SayAsync(direct, "eve", "call me");

        await TestCluster.UntilAsync("five are reported", () => _missed.Count, count => count >= 5);
        Assert.Equal(
            [
                ("away", direct),
                ("away", "lobby"),
                ("blocker", RoomName.Direct("eve", "blocker")),
                ("u17", "lobby"),
                ("田中", "lobby"),
            ],
            _missed.Select(m => (m.User, m.Room)).OrderBy(m => $"{m}", StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task A_message_that_is_deleted_while_it_waits_is_delivered_without_its_text()
    {
        await using var net = Net(akka => akka.WithFeedHandler<Recorder>("late"));
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        _before = e =>
            e.Entry.Text == "regret"
                ? throw new InvalidOperationException("The receiver is down.")
                : Task.CompletedTask;
        await rooms.JoinAsync("lobby", "eve");
        var message = await rooms.SayAsync("lobby", "eve", "regret");
        await net.NotedAsync("Feed handler late failed");

        await rooms.DeleteAsync("lobby", "eve", message.Seq);

        await TestCluster.UntilAsync("all three are handled", () => _handled.Count, count => count == 3);
        Assert.Equal(
            ("", true),
            _handled.Where(e => e.Entry.Seq == message.Seq).Select(e => (e.Entry.Text, e.Entry.IsOff)).Single()
        );
    }

    private static double LagOf(string name)
    {
        var lag = -1.0;
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, self) => self.EnableMeasurementEvents(instrument),
        };
        listener.SetMeasurementEventCallback<double>(
            (instrument, value, tags, _) =>
            {
                if (instrument.Name == "actorcluster.feed.lag" && Equals(tags[0].Value, name))
                    lag = value;
            }
        );
        listener.Start();
        listener.RecordObservableInstruments();
        return lag;
    }

    private TestNet Net(Action<AkkaConfigurationBuilder> with) =>
        new(output) { With = with, Services = (_, services) => services.AddSingleton(this) };

    private sealed class Recorder(FeedTests test) : IFeedHandler, IMissedMessageHandler
    {
        public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            await test._before(feedEvent);
            test._handled.Enqueue(feedEvent);
        }

        public Task HandleAsync(MissedMessage missed, CancellationToken cancel)
        {
            if (missed.User == "u17" && Interlocked.Increment(ref test._pushes) == 1)
                throw new InvalidOperationException("The push service is down.");
            test._missed.Enqueue(missed);
            return Task.CompletedTask;
        }
    }
}
