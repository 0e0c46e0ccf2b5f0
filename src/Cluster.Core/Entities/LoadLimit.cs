namespace ActorCluster.Entities;

/// <summary>
/// Tells from the times of answers when entities cannot keep up. Clients' commands are then admitted only while the backlog is
/// what entities answer in a quarter of a second. Entities that do not answer at all, as during a failover, are no overload.
/// Knows no clock; thread-safe.
/// </summary>
internal sealed class LoadLimit
{
    private const int IntervalMs = 250;
    private const int SlowMs = 250;

    /// <summary>So many may always wait: a slow disk answers more at once, not fewer.</summary>
    private const int WaitingMin = 256;

    private const int PauseMsMax = 2_000;

    private readonly Lock _lock = new();
    private long _beganMs;
    private long _tookMs;
    private int _answers;
    private int _slow;
    private int _slowIntervals;
    private volatile int _waitingMax = int.MaxValue;
    private volatile bool _hasRejected;
    private int _meanMs;

    public void Answered(long tookMs)
    {
        lock (_lock)
            (_answers, _tookMs, _slow) = (_answers + 1, _tookMs + tookMs, _slow + (tookMs > SlowMs ? 1 : 0));
    }

    /// <summary>How long to wait for an answer before a call is retried, beside so many others.</summary>
    public int PauseMs(int waiting) => Math.Min(PauseMsMax, Math.Max(4 * _meanMs, waiting / 2));

    public bool Admits(int waiting)
    {
        if (waiting < _waitingMax)
            return true;
        _hasRejected = true;
        return false;
    }

    public void Tick(long nowMs)
    {
        lock (_lock)
        {
            if (nowMs - _beganMs < IntervalMs)
                return;
            _slowIntervals = 2 * _slow > _answers ? _slowIntervals + 1 : 0;
            // Once it limits, answers are quick again, so it goes on for as long as there is something to reject.
            var limits = _slowIntervals >= 2 || (_hasRejected && _answers > 0);
            _waitingMax = limits ? (int)Math.Max(WaitingMin, _answers * IntervalMs / (nowMs - _beganMs)) : int.MaxValue;
            _meanMs = (int)(_tookMs / Math.Max(1, _answers));
            (_beganMs, _answers, _tookMs, _slow, _hasRejected) = (nowMs, 0, 0, 0, false);
        }
    }
}
