namespace ActorCluster.Entities;

/// <summary>
/// Detects overload from the latency of replies. During overload, clients' commands are admitted only while the backlog
/// is smaller than the number of replies in a quarter of a second. Entities that do not reply at all, as during a
/// failover, do not count as overload. The caller supplies the time. Thread-safe.
/// </summary>
internal sealed class LoadLimit
{
    private const int IntervalMs = 250;
    private const int SlowMs = 250;

    /// <summary>
    /// This many calls may always be pending, because on a slow disk larger commits raise the throughput.
    /// </summary>
    private const int WaitingMin = 256;

    private const int PauseMsMax = 2_000;

    private readonly Lock _lock = new();
    private long _intervalStartMs;
    private long _totalLatencyMs;
    private int _replies;
    private int _slowReplies;
    private int _slowIntervals;
    private volatile int _waitingMax = int.MaxValue;
    private volatile bool _hasRejected;
    private int _meanLatencyMs;

    public void RecordReply(long latencyMs)
    {
        lock (_lock)
        {
            _replies++;
            _totalLatencyMs += latencyMs;
            if (latencyMs > SlowMs)
                _slowReplies++;
        }
    }

    /// <summary>
    /// Returns how long to wait for a reply before a call is retried, given the number of pending calls.
    /// </summary>
    public int PauseMs(int waiting) => Math.Min(PauseMsMax, Math.Max(4 * _meanLatencyMs, waiting / 2));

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
            if (nowMs - _intervalStartMs < IntervalMs)
                return;
            _slowIntervals = 2 * _slowReplies > _replies ? _slowIntervals + 1 : 0;
            // Limiting makes replies fast again, so it continues for as long as calls are being rejected.
            var isOverloaded = _slowIntervals >= 2 || (_hasRejected && _replies > 0);
            _waitingMax = isOverloaded
                ? (int)Math.Max(WaitingMin, _replies * IntervalMs / (nowMs - _intervalStartMs))
                : int.MaxValue;
            _meanLatencyMs = (int)(_totalLatencyMs / Math.Max(1, _replies));
            _intervalStartMs = nowMs;
            _replies = 0;
            _totalLatencyMs = 0;
            _slowReplies = 0;
            _hasRejected = false;
        }
    }
}
