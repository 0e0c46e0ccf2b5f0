namespace ActorCluster.SignalR;

/// <summary>An object that buffers output.</summary>
internal interface IFlushable
{
    /// <summary>Writes as much buffered output as possible without blocking.</summary>
    void Flush();
}

/// <summary>Flushes buffered output on the thread pool, one pass at a time. Thread-safe.</summary>
/// <remarks>
/// A pass goes to the end of the thread pool's global queue. On an idle node it therefore runs immediately. On a busy
/// node more output accumulates first, and is written as a batch.
/// </remarks>
/// <param name="delay">Returns the additional time to collect output before the next pass.</param>
internal sealed class Flusher(Func<TimeSpan> delay) : IThreadPoolWorkItem
{
    private readonly Lock _lock = new();

    // Add fills _due while a pass works through _spare. Each pass swaps the two lists.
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
