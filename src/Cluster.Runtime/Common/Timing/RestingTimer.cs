namespace ActorCluster.Common;

/// <summary>A periodic timer that slows down while there is nothing to do. Thread-safe.</summary>
internal sealed class RestingTimer : IAsyncDisposable
{
    /// <summary>The timer slows down after this many ticks in a row without work.</summary>
    public const int QuietTicks = 4;

    private readonly Lock _lock = new();
    private readonly Func<bool> _tick;
    private readonly TimeSpan _busyPeriod;
    private readonly TimeSpan _restingPeriod;
    private readonly ITimer _timer;
    private volatile bool _isWoken;
    private bool _isResting;
    private int _quietTicks;

    /// <param name="tick">The callback, which returns whether work is left. Calls may overlap.</param>
    /// <param name="busyPeriod">The period while there is work.</param>
    /// <param name="restingPeriod">The period while there is none.</param>
    /// <param name="time">Creates the underlying timer.</param>
    public RestingTimer(Func<bool> tick, TimeSpan busyPeriod, TimeSpan restingPeriod, TimeProvider time)
    {
        _tick = tick;
        _busyPeriod = busyPeriod;
        _restingPeriod = restingPeriod;
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _timer.Change(busyPeriod, busyPeriod);
    }

    /// <summary>Signals new work, so that the next tick comes within the busy period.</summary>
    public void Wake()
    {
        if (_isWoken)
            return;
        lock (_lock)
        {
            _isWoken = true;
            if (_isResting)
                _timer.Change(TimerAlignment.UntilNextTick(_busyPeriod), _busyPeriod);
            _isResting = false;
        }
    }

    public ValueTask DisposeAsync() => _timer.DisposeAsync();

    private void Tick()
    {
        var hasWork = _tick();
        if (hasWork)
            Wake();
        lock (_lock)
        {
            _quietTicks = _isWoken ? 0 : Math.Min(_quietTicks + 1, QuietTicks);
            _isWoken = false;
            if (_quietTicks < QuietTicks || _isResting)
                return;
            _isResting = true;
            _timer.Change(TimerAlignment.UntilNextTick(_restingPeriod), _restingPeriod);
        }
    }
}
