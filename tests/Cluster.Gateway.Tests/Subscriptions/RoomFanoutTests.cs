using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Gateway.Tests.Hosts;

namespace ActorCluster.Gateway.Tests.ChatRooms;

/// <summary>One subscription a room, which finds again what was lost on the way.</summary>
public sealed class RoomFanoutTests : IDisposable
{
    private static readonly ClientId Client = new(1);

    private readonly List<string> _faults = [];
    private readonly MemoryHost _host = new("node1", new MemoryCluster());
    private readonly RoomFanouts _relays;
    private long _said;

    public RoomFanoutTests() => _relays = new RoomFanouts(_host, _faults.Add);

    private MemoryRoom Room => _host.Cluster.Room("r");

    public void Dispose() => _relays.Dispose();

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_subscription_that_is_lost_is_soon_asked_for_again()
    {
        _host.FollowsToLose = 2;
        var follower = new Follower(_relays);
        var since = Stopwatch.GetTimestamp();
        await Eventually.IsAsync("the stream has begun", () => follower.HasBegun, () => "nothing");
        Assert.InRange(Stopwatch.GetElapsedTime(since).TotalSeconds, 0, 1.9); // Not only when all are renewed.
    }

    [Fact]
    public async Task A_reader_whose_events_have_all_expired_waits_for_the_next()
    {
        await SayAsync();
        await SayAsync();
        Room.Keep(newest: 0);
        using var reader = new FanoutReader<RoomItem>(_relays, "r", after: 0);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var items = reader.ReadAsync(limit.Token).GetAsyncEnumerator();

        var next = Task.Run(async () => await items.MoveNextAsync());
        await Eventually.IsAsync(
            "the reader has passed them",
            () => reader.Cursor == 2,
            () => $"{reader.Cursor}",
            TimeSpan.FromSeconds(10)
        );
        await SayAsync();

        Assert.Equal((true, 3), (await next, items.Current.Seq));
    }

    [Fact]
    public async Task What_was_told_to_nobody_before_the_owner_died_is_found_at_once()
    {
        var follower = new Follower(_relays);
        await SayAsync();
        Room.IsMute = true;
        await SayAsync();
        Assert.Equal([1], follower.Read());
        Room.IsMute = false;
        Room.Move();
        await Eventually.IsAsync(
            "the second item is read",
            () => follower.Read().Count == 2,
            () => $"{follower.Read().Count} items"
        );
        await SayAsync();
        Assert.Equal([1, 2, 3], follower.Read());
    }

    [Fact]
    public async Task An_item_of_a_newer_release_is_told_once_and_the_stream_goes_on_when_it_can_be_read()
    {
        var follower = new Follower(_relays);
        Room.IsMute = true;
        await SayAsync();
        Room.IsMute = false;
        _host.Cluster.Unreadable = "Update the node.";
        await SayAsync();
        await Eventually.IsAsync("the fault is told", () => _faults.Count > 0, () => "nothing");
        Assert.Empty(follower.Read());
        _host.Cluster.Unreadable = null;
        await Eventually.IsAsync(
            "both items are read",
            () => follower.Read().Count == 2,
            () => $"{follower.Read().Count} items"
        );
        Assert.Equal(["Update the node."], _faults);
    }

    [Fact]
    public void Whoever_goes_last_takes_the_subscription_along()
    {
        var (first, last) = (new Follower(_relays), new Follower(_relays));
        Assert.Same(first.Relay, last.Relay);
        first.Relay.Remove(first);
        Assert.Equal(1, Room.Listeners);
        last.Relay.Remove(last);
        Assert.Equal(0, Room.Listeners);
        Assert.NotSame(first.Relay, new Follower(_relays).Relay);
    }

    [Fact]
    public async Task A_notification_that_arrives_after_the_erasure_of_its_author_is_not_kept()
    {
        var follower = new Follower(_relays);
        await SayAsync();
        _host.Erased("eve");

        ((IEntityListener)follower.Relay).OnCommitted([
            new RoomItem(2, new SaidEvent("eve", "secret"), 0),
            new RoomItem(3, new SaidEvent("ada", "hi"), 0),
        ]);

        Assert.False(follower.Relay.TryRead(1, [], 10, out _));
        Assert.True(follower.Relay.TryRead(2, [], 10, out _));
    }

    [Fact]
    public async Task A_read_of_the_journal_that_ends_after_an_erasure_is_not_kept()
    {
        var follower = new Follower(_relays);
        await SayAsync();
        Room.IsMute = true;
        await SayAsync();
        _host.Cluster.AreReadsHeldUp = true;
        ((IEntityListener)follower.Relay).OnSubscribed(head: 2, count: 1);

        _host.Erased("ada");
        _host.Cluster.AreReadsHeldUp = false;

        await Eventually.IsAsync("the gap is read", () => follower.Relay.Newest == 2, () => $"{follower.Relay.Newest}");
        Assert.False(follower.Relay.TryRead(1, [], 10, out _));
    }

    [Fact]
    public async Task A_slow_reader_does_not_get_what_was_erased_while_it_waited()
    {
        using var reader = new FanoutReader<RoomItem>(_relays, "r", after: 0);
        _ = new Follower(_relays); // So that the relay has the events in memory.
        await SayAsync();
        await SayAsync();
        await using var items = reader.ReadAsync(TestContext.Current.CancellationToken).GetAsyncEnumerator();
        await items.MoveNextAsync();

        await Room.Execute(new DeleteCommand("ada", 2), new CommandId(Client, ++_said), IRoomHost.Unordered);
        _host.Erased("ada");
        await items.MoveNextAsync();

        Assert.True(items.Current is { Seq: 2, Event: SaidEvent { IsDeleted: true } });
    }

    [Fact]
    public async Task A_reader_that_has_read_nothing_yet_goes_back_after_each_rollback()
    {
        using var journal = new RollingBack(_host);
        using var reader = new FanoutReader<JsonItem>(journal, "r", after: 3);
        using var stop = new CancellationTokenSource();
        var reading = reader.ReadAsync(stop.Token).ToListAsync().AsTask();

        await journal.ReplaceAsync([10, 20, 40, 50]);
        await Eventually.IsAsync("the reader goes back", () => reader.Cursor == 2, () => $"{reader.Cursor}");
        await journal.ReplaceAsync([10, 60, 70]);
        await Eventually.IsAsync("it goes back again", () => reader.Cursor == 1, () => $"{reader.Cursor}");

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reading);
    }

    private Task SayAsync() =>
        Room.Execute(
            _said++ == 0 ? new JoinCommand("ada") : new SayCommand("ada", "hi"),
            new CommandId(Client, _said),
            IRoomHost.Unordered
        );

    /// <summary>A journal whose events have only a time, and are never announced.</summary>
    private sealed class RollingBack(MemoryHost host) : EntityFanouts<JsonItem>(host, Assert.Fail)
    {
        private volatile long[] _times = [10, 20, 30];

        public async Task ReplaceAsync(long[] times)
        {
            await Eventually.IsAsync("the reader has subscribed", () => !Fanouts.IsEmpty, () => "nothing");
            _times = times;
            var fanout = Fanouts["r"];
            Forget(fanout);
            fanout.Invalidate();
        }

        public override Task<StreamBounds> BoundsAsync(string key) =>
            Task.FromResult(new StreamBounds(1, _times.Length, 0));

        protected override Task<IReadOnlyList<JsonItem>?> ReadJournalAsync(string key, long after, int limit) =>
            Task.FromResult<IReadOnlyList<JsonItem>?>([new(after + 1, _times[after], new("event", []), User: null)]);
    }

    private sealed class Follower : IRoomSubscriber
    {
        public Follower(RoomFanouts relays) => Relay = relays.SubscribeToRoom("r", this);

        public RoomFanout Relay { get; }

        public bool HasBegun => Relay.TryRead(long.MaxValue, [], 1, out _);

        public List<long> Read()
        {
            var items = new List<RoomItem>();
            Relay.TryRead(0, items, 100, out _);
            return [.. items.Select(i => i.Seq)];
        }

        public void RoomChanged(RoomFanout relay) { }
    }
}
