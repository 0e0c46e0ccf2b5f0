namespace ActorCluster.Persistence;

/// <summary>What waits to be written: all that comes while a commit is under way is the next one.</summary>
/// <remarks>Thread-safe. Each persistent actor has one write under way, which bounds it.</remarks>
internal sealed class StoreQueue
{
    private const int RowsMax = 2_000; // A commit must not hold up other processes for long.

    private readonly Lock _lock = new();
    private readonly Queue<StoreWork> _writes = new();
    private readonly SemaphoreSlim _some = new(0);
    private bool _isClosed;

    public void Add(StoreWork write)
    {
        lock (_lock)
        {
            if (!_isClosed)
            {
                _writes.Enqueue(write);
                if (_writes.Count == 1)
                    _some.Release();
                return;
            }
        }
        write.Failure = new ObjectDisposedException("journal", "The journal is closed.");
        write.Tell();
    }

    /// <summary>Waits until there is something to write; call <see cref="Take"/> then.</summary>
    public void Wait() => _some.Wait();

    /// <inheritdoc cref="Wait" />
    public Task WaitAsync() => _some.WaitAsync();

    /// <summary>What is to be written in one commit; null when the queue is closed.</summary>
    public List<StoreWork>? Take()
    {
        var taken = new List<StoreWork>();
        lock (_lock)
        {
            if (_isClosed)
                return null;
            for (var rows = 0; rows < RowsMax && _writes.TryDequeue(out var write); rows += write.Rows)
                taken.Add(write);
            if (_writes.Count > 0)
                _some.Release();
        }
        if (taken.FindAll(w => w.IsGivenUp) is { Count: > 0 } late)
        {
            taken.RemoveAll(late.Contains);
            foreach (var write in late)
                write.Failure = new OperationCanceledException("The caller has stopped waiting for the write.");
            Tell(late); // The next life of the same actor waits for its end.
        }
        return taken;
    }

    /// <summary>Refuses what waits and what comes.</summary>
    public void Close()
    {
        List<StoreWork> left;
        lock (_lock)
        {
            _isClosed = true;
            left = [.. _writes];
            _writes.Clear();
            _some.Release();
        }
        foreach (var write in left)
            write.Failure = new ObjectDisposedException("journal", "The journal is closed.");
        Tell(left);
    }

    /// <summary>Tells all who wait for these, on one thread that is not the writer's.</summary>
    public static void Tell(List<StoreWork> done)
    {
        if (done.Count == 0)
            return;
        ThreadPool.UnsafeQueueUserWorkItem(
            static writes =>
            {
                foreach (var write in writes)
                    write.Tell();
            },
            done,
            preferLocal: false
        );
    }
}
