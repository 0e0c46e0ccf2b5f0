using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Controller;
using ActorCluster.Feed;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Tests.Feed;

public sealed class SqliteFeedPumpTests() : FeedControllerTests(new TestStore());

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresFeedPumpTests(PostgresServer server)
    : FeedControllerTests(NewStore(server)),
        IClassFixture<PostgresServer>
{
    private static TestStore NewStore(PostgresServer server)
    {
        var schema = PostgresServer.NewSchema();
        server.Execute($"CREATE SCHEMA {schema}");
        return new TestStore(new StoreAddress(true, server.ConnectionString, schema));
    }
}

/// <summary>A handler on a database without a node. Stopping it and starting another is what a failover does.</summary>
public abstract class FeedControllerTests : IAsyncLifetime
{
    private const string Name = "bot";

    private readonly ServiceProvider _services = new ServiceCollection().BuildServiceProvider();
    private readonly ConcurrentQueue<(string Room, long Seq)> _handled = [];
    private readonly TestStore _store;
    private readonly RoomJournal _journal;
    private readonly StoreConnection _line;
    private readonly StuckEventTable _stuck;
    private Func<Task> _stop = () => Task.CompletedTask;
    private Func<FeedEvent, CancellationToken, Task> _before = (_, _) => Task.CompletedTask;

    private protected FeedControllerTests(TestStore store)
    {
        _store = store;
        _journal = new RoomJournal(_store.Address);
        _line = new StoreConnection(_store.Address);
        _stuck = new StuckEventTable(_store.Address);
        foreach (var statement in FeedFeature.Tables.SelectMany(tables => tables.Statements(_store.Address)))
            _store.Execute(statement);
    }

    private string Journal => _store.Address.Table("ac_journal");

    private string Cursors => _store.Address.Table(FeedCursorTable.Name);

    public Task InitializeAsync() => new FeedCursor(_line, Name).LoadAsync();

    public async Task DisposeAsync()
    {
        await _stop();
        await _line.DisposeAsync();
        await _services.DisposeAsync();
        _journal.Dispose();
        _store.Dispose();
    }

    [Fact]
    public async Task A_busy_stuck_room_holds_only_the_cursor_back_and_a_failover_repeats_nothing_that_was_saved()
    {
        Write("room/lobby", 1, 2);
        Write("room/busy", 1, 6_000);
        Write("room/lobby", 3, 4);
        FailFor("busy", seq: 3);
        Start();
        await HandledAsync("lobby", 4);
        var stuck = await StuckAsync();
        await SavedAsync(readTo: 6_004, waiting: "5");
        Assert.Equal((5, "room/busy", 3), (stuck.Position, stuck.Room, stuck.Seq));
        Assert.Equal(4L, _store.Execute($"SELECT position FROM {Cursors}"));

        await _stop();
        Write("room/busy", 6_001, 6_002);
        Write("room/lobby", 5, 5);
        _before = (_, _) => Task.CompletedTask;
        Start();

        await HandledAsync("busy", 6_002);
        await HandledAsync("lobby", 5);
        await TestCluster.UntilAsync(
            "the cursor is at the end",
            () => _store.Execute($"SELECT position FROM {Cursors}"),
            found => found is 6_007L
        );
        Assert.Equal(0L, _store.Execute($"SELECT count(*) FROM {_store.Address.Table("ac_feed_stuck")}"));
    }

    [Fact]
    public async Task A_handler_that_gives_way_goes_on_slowly_and_loses_nothing()
    {
        var isOverloaded = true;
        Write("room/lobby", 1, 1_000);
        _before = (_, cancel) => Volatile.Read(ref isOverloaded) ? Task.Delay(40, cancel) : Task.CompletedTask;
        var time = Stopwatch.StartNew();
        Start(TimeSpan.FromSeconds(30), () => Volatile.Read(ref isOverloaded));

        await TestCluster.UntilAsync("some events are handled", () => _handled.Count, count => count >= 7);
        Assert.InRange(time.Elapsed, TimeSpan.FromSeconds(1.2), TimeSpan.MaxValue);

        Volatile.Write(ref isOverloaded, false);
        await HandledAsync("lobby", 1_000);
    }

    [Fact]
    public async Task An_event_that_cannot_be_read_holds_up_its_room_alone_and_a_skip_outlasts_a_failover()
    {
        Write("room/failing", 1, 1);
        Write("direct/ann\u0001bob", 1, 2);
        Write("room/lobby", 1, 1);
        _store.Execute($"UPDATE {Journal} SET manifest = 'of.a.later.release' WHERE ordering = 2");
        FailFor("failing", seq: 1);
        Start();
        await HandledAsync("lobby", 1);
        var stuck = await StuckAsync(count: 2);
        Assert.Equal("direct", stuck.Room);
        Assert.Contains("of.a.later.release", stuck.Cause, StringComparison.Ordinal);

        await SkipAsync(stuck);
        await _stop();
        Start();

        await TestCluster.UntilAsync(
            "the conversation goes on",
            () => _handled,
            found => found.Contains((RoomKey.Direct("ann", "bob"), 2))
        );
        Assert.Equal("room/failing", (await StuckAsync()).Room);
    }

    [Fact]
    public async Task Many_failing_rooms_whose_causes_no_database_would_store_let_another_pass()
    {
        for (var i = 0; i < 12; i++)
            Write($"room/failing{i}", 1, 1);
        Write("room/lobby", 1, 2);
        _before = (happened, _) =>
            happened.Room == "lobby"
                ? Task.CompletedTask
                : throw new TaskCanceledException($"\0\ud800{new string('x', 100_000)}");

        Start();

        await HandledAsync("lobby", 2);
        Assert.StartsWith("TaskCanceledException:", (await StuckAsync(count: 12)).Cause, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_skip_cancels_an_attempt_that_hangs()
    {
        var attempts = 0;
        var hanging = new TaskCompletionSource<CancellationToken>(TaskCreationOptions.RunContinuationsAsynchronously);
        _before = (happened, cancel) =>
        {
            if (happened.Entry.Seq > 1)
                return Task.CompletedTask;
            if (++attempts == 1)
                throw new TimeoutException();
            hanging.SetResult(cancel);
            return Task.Delay(Timeout.Infinite, cancel);
        };
        Write("room/lobby", 1, 2);
        Start();
        var token = await hanging.Task.WaitAsync(TestCluster.DefaultTimeout);

        await SkipAsync(await StuckAsync());

        await TestCluster.UntilAsync(
            "the call is cancelled",
            () => (token.IsCancellationRequested, _handled.Count),
            found => found is (true, > 0)
        );
        Assert.Equal([("lobby", 2)], _handled);
    }

    [Fact]
    public async Task After_a_node_that_knows_only_the_cursor_has_moved_it_all_that_follows_is_delivered()
    {
        Write("room/busy", 1, 2);
        Write("room/lobby", 1, 1);
        FailFor("busy", seq: 1);
        Start();
        await StuckAsync();
        await _stop();
        _handled.Clear();

        _store.Execute($"UPDATE {Cursors} SET position = 1");
        Assert.Empty(await _line.ReadAsync(db => _stuck.OldestAsync(db, 10)));
        Start();

        await TestCluster.UntilAsync("both are handled", () => _handled.Count, found => found >= 2);
        Assert.Equal([("busy", 2), ("lobby", 1)], _handled.Order());
    }

    [Fact]
    public async Task Positions_that_a_database_gives_out_again_are_read_again_while_a_room_waits()
    {
        Write("room/busy", 1, 1);
        Write("room/lost", 1, 2);
        FailFor("busy", seq: 1);
        Start();
        await SavedAsync(readTo: 3, waiting: "1");

        _store.Execute(
            $"""
            BEGIN;
            DELETE FROM {_store.Address.Table("ac_feed_progress")};
            UPDATE {Journal} SET persistence_id = 'room/lobby', created = created + 1 WHERE ordering > 1;
            COMMIT
            """
        );
        Write("room/lobby", 3, 3);

        await HandledAsync("lobby", 3);
    }

    private void FailFor(string room, long seq) =>
        _before = (happened, _) =>
            happened.Room == room && happened.Entry.Seq == seq
                ? throw new InvalidOperationException("No.")
                : Task.CompletedTask;

    private void Start(TimeSpan delay = default, Func<bool>? givesWay = null)
    {
        var setup = new FeedSetup(
            Name,
            new FeedOptions { Timeout = TimeSpan.FromHours(1) },
            async (_, happened, _, cancel) =>
            {
                await _before(happened, cancel);
                _handled.Enqueue((happened.Room, happened.Entry.Seq));
            }
        )
        {
            Delay = delay,
            GivesWay = givesWay,
        };
        var stop = new CancellationTokenSource();
        var node = new NodeState(
            new RuntimeOptions { Store = new() { Sqlite = "never-opened.db" } },
            ownsCluster: true
        );
        var pump = new FeedController(
            setup,
            _journal,
            new TaskRunner(node, NullLogger.Instance),
            _services,
            NullLogger.Instance
        );
        var running = pump.RunAsync(new ControllerTerm(Name, 1, () => stop.IsCancellationRequested), stop.Token);
        _stop = async () =>
        {
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        };
    }

    private void Write(string id, int from, int to) =>
        _store.Execute(
            $"""
            WITH RECURSIVE numbers(seq) AS (SELECT {from} UNION ALL SELECT seq + 1 FROM numbers WHERE seq < {to})
            INSERT INTO {Journal}(persistence_id, sequence_number, deleted, created, manifest, message)
            SELECT '{id}', seq, FALSE, {DateTime.UtcNow.Ticks}, 'room.left.v1', {(
                _store.Address.IsPostgres ? "''" : "x''"
            )} FROM numbers
            """
        );

    /// <summary>Waits for a room's event, and expects each one up to it once and in order.</summary>
    private async Task HandledAsync(string room, int upTo)
    {
        await TestCluster.UntilAsync(
            $"{room} is handled up to {upTo}",
            () => _handled,
            found => found.Contains((room, upTo))
        );
        Assert.Equal(Enumerable.Range(1, upTo), _handled.Where(one => one.Room == room).Select(one => (int)one.Seq));
    }

    private Task SavedAsync(long readTo, string waiting) =>
        TestCluster.UntilAsync(
            "the progress is saved",
            () =>
                _store.Execute(
                    $"SELECT 1 FROM {_store.Address.Table("ac_feed_progress")} WHERE read_to = {readTo} AND waiting = '{waiting}'"
                ),
            found => found is not null
        );

    /// <summary>Waits until so many events are stuck, and returns the newest.</summary>
    private async Task<StuckEvent> StuckAsync(int count = 1) =>
        (
            await TestCluster.UntilAsync<List<(string Handler, StuckEvent Event)>>(
                $"{count} events are stuck",
                () => _line.ReadAsync(db => _stuck.OldestAsync(db, 20)),
                all => all.Count == count
            )
        )[^1].Event;

    private async Task SkipAsync(StuckEvent stuck)
    {
        Assert.True(
            await _line.WriteAsync(db => _stuck.TrySetAsync(db, Name, stuck.Id, StuckRequest.None, StuckRequest.Skip))
        );
        await TestCluster.UntilAsync<string?>(
            "it is skipped",
            () => _line.ReadAsync(db => _stuck.RequestOfAsync(db, Name, stuck.Id)),
            answer => answer == StuckRequest.Skipped
        );
    }
}
