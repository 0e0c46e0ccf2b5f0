namespace ActorCluster.Commands;

/// <summary>
/// An asynchronous FIFO lock for each key: callers with the same key continue in the order in which they entered.
/// Thread-safe.
/// </summary>
internal sealed class CallOrder<TKey>
    where TKey : notnull
{
    private readonly Dictionary<TKey, Turn> _last = [];

    /// <summary>Queues the caller after all earlier callers with the same key.</summary>
    public Turn Enter(TKey key)
    {
        lock (_last)
            return _last[key] = new Turn(this, key, _last.GetValueOrDefault(key)?.Ended ?? Task.CompletedTask);
    }

    /// <summary>
    /// A caller's place in the queue. Await <see cref="Ready"/>, do the work, and then dispose the turn.
    /// </summary>
    internal sealed class Turn(CallOrder<TKey> order, TKey key, Task ready) : IDisposable
    {
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Completes when the previous turn has been disposed.</summary>
        public Task Ready => ready;

        public Task Ended => _ended.Task;

        public void Dispose()
        {
            lock (order._last)
            {
                if (order._last.GetValueOrDefault(key) == this)
                    order._last.Remove(key);
            }
            _ended.TrySetResult();
        }
    }
}
