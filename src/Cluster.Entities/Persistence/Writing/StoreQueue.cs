namespace ActorCluster.Persistence;

/// <summary>The queue of pending writes. Writes that arrive during one commit form the next one.</summary>
/// <remarks>Thread-safe. Each persistent actor has one write in flight, which bounds the queue.</remarks>
internal sealed class StoreQueue
{
    /// <summary>
    /// A commit takes no further write once it has this many rows, so that it does not hold up other processes for
    /// long.
    /// </summary>
    private const int RowsMax = 2_000;

    private readonly object _lock = new();
    private readonly Queue<StoreWork> _writes = new();
    private readonly SemaphoreSlim _hasWork = new(0);
    private bool _isClosed;

    public void Add(StoreWork write)
    {
        lock (_lock)
        {
            if (!_isClosed)
            {
                _writes.Enqueue(write);
                if (_writes.Count == 1)
                    Signal();
                return;
            }
        }
        write.Failure = new ObjectDisposedException("journal", "The journal is closed.");
        write.Complete();
    }

    /// <summary>Waits until there is something to write; call <see cref="Take"/> then.</summary>
    /// <returns>False if the queue is closed.</returns>
    public bool Wait()
    {
        // A blocking wait on the semaphore would first spin, which under light load costs more than the commit.
        lock (_lock)
        {
            while (!_hasWork.Wait(0))
                Monitor.Wait(_lock);
            return !_isClosed;
        }
    }

    /// <inheritdoc cref="Wait" path="/summary" />
    public Task WaitAsync() => _hasWork.WaitAsync();

    /// <summary>Removes and returns the writes for one commit; null when the queue is closed.</summary>
    public List<StoreWork>? Take()
    {
        var taken = new List<StoreWork>();
        lock (_lock)
        {
            if (_isClosed)
                return null;
            for (var rows = 0; rows < RowsMax && _writes.TryDequeue(out var write); rows += write.Rows)
            {
                write.BeforeCommit?.Invoke();
                taken.Add(write);
            }

            if (_writes.Count > 0)
                Signal();
        }
        if (taken.FindAll(w => w.IsCancelled) is { Count: > 0 } abandoned)
        {
            taken.RemoveAll(abandoned.Contains);
            foreach (var write in abandoned)
                write.Failure = new OperationCanceledException("The caller has stopped waiting for the write.");
            CompleteAll(abandoned); // The actor's next incarnation waits until this write has completed.
        }
        return taken;
    }

    /// <summary>Fails all queued writes, and all later ones.</summary>
    public void Close()
    {
        List<StoreWork> remaining;
        lock (_lock)
        {
            _isClosed = true;
            remaining = [.. _writes];
            _writes.Clear();
            Signal();
        }
        foreach (var write in remaining)
            write.Failure = new ObjectDisposedException("journal", "The journal is closed.");
        CompleteAll(remaining);
    }

    /// <summary>
    /// Completes the tasks of these writes in one thread pool work item, so that their continuations do not delay the
    /// writer.
    /// </summary>
    public static void CompleteAll(List<StoreWork> done)
    {
        if (done.Count == 0)
            return;
        ThreadPool.UnsafeQueueUserWorkItem(
            static writes =>
            {
                foreach (var write in writes)
                    write.Complete();
            },
            done,
            preferLocal: false
        );
    }

    private void Signal()
    {
        _hasWork.Release();
        Monitor.Pulse(_lock);
    }
}
