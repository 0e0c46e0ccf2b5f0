using ActorCluster.Common;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Common;

public sealed class RestingTimerTests : IAsyncLifetime
{
    private static readonly TimeSpan s_busy = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_resting = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();
    private readonly RestingTimer _timer;
    private bool _hasWork;
    private int _ticks;

    public RestingTimerTests() => _timer = new RestingTimer(Tick, s_busy, s_resting, _time);

    [Fact]
    public void It_keeps_its_pace_while_work_is_left_and_rests_afterwards()
    {
        _hasWork = true;
        Assert.Equal(20, TicksIn(s_second));

        _hasWork = false;
        TicksIn(s_second);

        Assert.Equal(4, TicksIn(s_second));
    }

    [Fact]
    public void New_work_ends_the_rest_within_the_short_period()
    {
        TicksIn(s_second);

        _timer.Wake();

        Assert.Equal(1, TicksIn(s_busy));
        Assert.Equal(RestingTimer.QuietTicks - 1, TicksIn((RestingTimer.QuietTicks - 1) * s_busy));
    }

    [Theory]
    [InlineData(1_000, 250)]
    [InlineData(1_001, 249)]
    [InlineData(1_249, 1)]
    public void Periodic_tasks_wake_at_the_next_multiple_of_their_period(long nowMs, int pauseMs) =>
        Assert.Equal(pauseMs, TimerAlignment.UntilNextTick(s_resting, nowMs).TotalMilliseconds);

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => _timer.DisposeAsync().AsTask();

    private bool Tick()
    {
        _ticks++;
        return _hasWork;
    }

    private int TicksIn(TimeSpan span)
    {
        var before = _ticks;
        for (var ms = 0; ms < span.TotalMilliseconds; ms++)
            _time.Advance(TimeSpan.FromMilliseconds(1));
        return _ticks - before;
    }
}
