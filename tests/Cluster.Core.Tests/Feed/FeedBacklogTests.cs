using ActorCluster.Feed;

namespace ActorCluster.Tests.Feed;

public sealed class FeedBacklogTests
{
    private static readonly TimeSpan s_later = TimeSpan.FromMinutes(1);

    private long _position;

    [Fact]
    public void Rooms_take_turns_and_each_keeps_its_order()
    {
        var backlog = With(concurrency: 1, "a", "a", "a", "b", "c", "b");

        Assert.Equal([1, 4, 5, 2, 6, 3], Drain(backlog, TimeSpan.Zero));
        Assert.True(backlog.IsEmpty);
    }

    [Fact]
    public void A_room_has_one_call_at_a_time_and_no_more_run_than_allowed()
    {
        var backlog = With(concurrency: 2, "a", "a", "b", "c");

        Assert.Equal(["a", "b", null], Enumerable.Range(0, 3).Select(_ => backlog.Take(TimeSpan.Zero)?.Lane.Room));
    }

    [Fact]
    public void A_room_that_waits_for_a_retry_or_a_delay_occupies_no_worker()
    {
        var backlog = With(concurrency: 1, "failing", "failing");
        backlog.Add(Row("delayed"), TimeSpan.FromSeconds(5));
        backlog.Add(Row("other"), TimeSpan.Zero);

        Fail(backlog, TimeSpan.Zero);

        Assert.Equal([4], Drain(backlog, TimeSpan.FromMilliseconds(249)));
        Assert.Equal([1, 2], Drain(backlog, TimeSpan.FromMilliseconds(250)));
        Assert.Equal([3], Drain(backlog, TimeSpan.FromSeconds(5)));
    }

    [Fact]
    public void Retries_that_hang_leave_half_of_the_workers_to_other_rooms()
    {
        var backlog = With(concurrency: 4, [.. Enumerable.Range(0, 10).Select(i => $"failing{i}")]);
        for (var i = 0; i < 10; i++)
            Fail(backlog, TimeSpan.Zero);

        Assert.Equal(2, Enumerable.Range(0, 4).Count(_ => backlog.Take(s_later) is not null));
        backlog.Add(Row("other"), TimeSpan.Zero);
        Assert.Equal([11], Drain(backlog, s_later));
    }

    [Fact]
    public void After_a_failed_retry_the_next_one_waits_a_moment()
    {
        var backlog = With(concurrency: 4, "a", "b");
        Fail(backlog, TimeSpan.Zero);
        Fail(backlog, TimeSpan.Zero);

        Fail(backlog, s_later);

        Assert.Null(backlog.Take(s_later));
        Assert.Single(Drain(backlog, s_later + TimeSpan.FromMilliseconds(50)));
    }

    [Fact]
    public void A_busy_stuck_room_takes_bounded_memory_and_does_not_stop_the_reading()
    {
        var backlog = With(concurrency: 1, [.. Enumerable.Repeat("busy", 50_000)]);

        var stuck = Fail(backlog, TimeSpan.Zero);

        Assert.Equal(FeedBacklog.LaneSlotsMax, stuck.Lane.Slots.Count);
        Assert.True(backlog.WantsMore);
    }

    [Fact]
    public void The_reading_stops_when_too_many_rooms_wait()
    {
        var backlog = With(concurrency: 1, [.. Enumerable.Range(1, FeedBacklog.RoomsMax - 1).Select(i => $"room{i}")]);
        Assert.False(backlog.WantsMore); // The workers are behind.
        for (var i = 1; i < FeedBacklog.RoomsMax; i++)
            Fail(backlog, TimeSpan.Zero);
        Assert.True(backlog.WantsMore);

        backlog.Add(Row("last"), TimeSpan.Zero);
        Fail(backlog, TimeSpan.Zero);

        Assert.False(backlog.WantsMore);
    }

    [Fact]
    public void An_operators_retry_ends_the_pause()
    {
        var backlog = With(concurrency: 1, "a");
        var stuck = Fail(backlog, TimeSpan.Zero).Stuck!;

        Assert.False(backlog.Retry(Guid.NewGuid()));
        Assert.Null(backlog.Take(TimeSpan.Zero));
        Assert.True(backlog.Retry(stuck.Id));
        Assert.Equal([1], Drain(backlog, TimeSpan.Zero));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_skip_drops_one_event_although_its_attempt_is_under_way(bool succeeds)
    {
        var backlog = With(concurrency: 1, "a", "a", "a");
        var stuck = Fail(backlog, TimeSpan.Zero).Stuck!;
        var running = backlog.Take(s_later)!;

        Assert.Equal(stuck, backlog.Skip(stuck.Id));
        Assert.Null(backlog.Skip(stuck.Id));
        backlog.Finish(running, succeeds ? null : stuck, s_later);

        Assert.Equal([2, 3], Drain(backlog, 2 * s_later));
    }

    private static FeedTurn Fail(FeedBacklog backlog, TimeSpan now)
    {
        var turn = backlog.Take(now)!;
        var row = new FeedRow(turn.Slot.Position, 0, turn.Lane.Room, null);
        backlog.Finish(
            turn,
            StuckEvent.AfterFailure(turn.Stuck, row, new TimeoutException(), DateTimeOffset.UnixEpoch),
            now
        );
        return turn;
    }

    private static List<long> Drain(FeedBacklog backlog, TimeSpan now)
    {
        var positions = new List<long>();
        while (backlog.Take(now) is { } turn)
        {
            positions.Add(turn.Slot.Position);
            backlog.Finish(turn, null, now);
        }
        return positions;
    }

    private FeedRow Row(string room) => new(++_position, 0, room, null);

    private FeedBacklog With(int concurrency, params string[] rooms)
    {
        var backlog = new FeedBacklog(concurrency);
        foreach (var room in rooms)
            backlog.Add(Row(room), TimeSpan.Zero);
        return backlog;
    }
}
