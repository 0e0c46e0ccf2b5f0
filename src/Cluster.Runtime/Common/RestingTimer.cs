namespace ActorCluster.Common;

/// <summary>A periodic timer that slows down while there is nothing to do. Thread-safe.</summary>
internal sealed class RestingTimer : IAsyncDisposable
{
    /// <summary>So many ticks without work in a row begin the rest.</summary>
    public const int QuietTicks = 4;

    private readonly Lock _lock = new();
    private readonly Func<bool> _tick;
    private readonly TimeSpan _busy;
    private readonly TimeSpan _resting;
    private readonly ITimer _timer;
    private volatile bool _isWoken;
    private bool _isResting;
    private int _quiet;

    /// <param name="tick">Returns whether work is left. Calls may overlap.</param>
    /// <param name="busy">The period while there is work.</param>
    /// <param name="resting">The period otherwise.</param>
    /// <param name="time">Makes the timer.</param>
    public RestingTimer(Func<bool> tick, TimeSpan busy, TimeSpan resting, TimeProvider time)
    {
        _tick = tick;
        _busy = busy;
        _resting = resting;
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _timer.Change(busy, busy);
    }

    /// <summary>There is new work, so the next tick comes within the short period.</summary>
    public void Wake()
    {
        if (_isWoken)
            return;
        lock (_lock)
        {
            _isWoken = true;
            if (_isResting)
                _timer.Change(Beat.Until(_busy), _busy);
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
            _quiet = _isWoken ? 0 : Math.Min(_quiet + 1, QuietTicks);
            _isWoken = false;
            if (_quiet < QuietTicks || _isResting)
                return;
            _isResting = true;
            _timer.Change(Beat.Until(_resting), _resting);
        }
    }
}
