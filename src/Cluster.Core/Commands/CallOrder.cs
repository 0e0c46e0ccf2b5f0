namespace ActorCluster.Commands;

/// <summary>Lets callers with the same key continue in the order in which they entered. Thread-safe.</summary>
internal sealed class CallOrder<TKey>
    where TKey : notnull
{
    private readonly Dictionary<TKey, Turn> _last = [];

    public Turn Enter(TKey key)
    {
        lock (_last)
            return _last[key] = new Turn(this, key, _last.GetValueOrDefault(key)?.Ended ?? Task.CompletedTask);
    }

    /// <summary>Await <see cref="Ready"/>, act, then dispose it.</summary>
    internal sealed class Turn(CallOrder<TKey> order, TKey key, Task ready) : IDisposable
    {
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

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
