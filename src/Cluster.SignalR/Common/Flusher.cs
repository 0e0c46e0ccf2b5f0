namespace ActorCluster.SignalR;

/// <summary>An object that buffers output.</summary>
internal interface IFlushable
{
    /// <summary>Writes as much buffered output as possible without blocking.</summary>
    void Flush();
}

/// <summary>Flushes buffered output on the thread pool, one pass at a time. Thread-safe.</summary>
/// <remarks>
/// A pass is queued after all other pending work, so an idle node writes immediately, and a busy node writes batches.
/// </remarks>
/// <param name="delay">Returns the additional time to collect output before the next pass.</param>
internal sealed class Flusher(Func<TimeSpan> delay) : IThreadPoolWorkItem
{
    private readonly Lock _lock = new();
    private List<IFlushable> _due = [];
    private List<IFlushable> _spare = [];
    private bool _isScheduled;

    public void Add(IFlushable output)
    {
        lock (_lock)
        {
            _due.Add(output);
            if (_isScheduled)
                return;
            _isScheduled = true;
        }
        Schedule();
    }

    public void Execute()
    {
        lock (_lock)
            (_due, _spare) = (_spare, _due);
        foreach (var output in _spare)
            output.Flush();
        _spare.Clear();
        lock (_lock)
        {
            _isScheduled = _due.Count > 0;
            if (!_isScheduled)
                return;
        }
        Schedule();
    }

    private void Schedule()
    {
        if (delay() is { Ticks: > 0 } time)
            Task.Delay(time).ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(Queue);
        else
            Queue();
    }

    private void Queue() => ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
}
