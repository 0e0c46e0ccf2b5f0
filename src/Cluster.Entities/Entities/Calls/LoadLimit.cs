namespace ActorCluster.Entities;

/// <summary>
/// Detects overload from the latency of replies. During overload, clients' commands are admitted only while the backlog
/// is smaller than the number of replies in a quarter of a second. Entities that do not reply at all, as during a
/// failover, do not count as overload. The caller supplies the time. Thread-safe.
/// </summary>
internal sealed class LoadLimit
{
    /// <summary>The length of the intervals in which replies are counted.</summary>
    private const int IntervalMs = 250;

    /// <summary>
    /// A reply that takes longer is slow. Overload begins when most replies are slow in two consecutive intervals.
    /// </summary>
    private const int SlowMs = 250;

    /// <summary>
    /// The lowest limit of pending calls, even during overload. On a slow disk, more pending calls make larger commits,
    /// which raise the throughput.
    /// </summary>
    private const int WaitingMin = 256;

    /// <summary>The longest time to wait for a reply before a retry; see <see cref="PauseMs"/>.</summary>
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

    /// <summary>Whether the number of clients' pending commands is limited now.</summary>
    public bool IsOverloaded => _waitingMax < int.MaxValue;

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
    /// Returns how long to wait for a reply before a call is retried: four times the mean latency, or half a
    /// millisecond for each pending call if that is longer, up to <see cref="PauseMsMax"/>.
    /// </summary>
    public int PauseMs(int waiting) => Math.Min(PauseMsMax, Math.Max(4 * _meanLatencyMs, waiting / 2));

    /// <summary>Returns whether another command of a client may be sent, given the number of pending ones.</summary>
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
            // Rejecting calls makes the replies fast again, which would hide the overload. So the limit also stays in
            // force for as long as calls are being rejected.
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
