namespace ActorCluster.Gateway;

/// <summary>
/// Bounds the bytes that a node buffers for all its WebSockets, by dropping the connections that hold most. A client
/// that reads its frames and finishes its own holds next to nothing. Thread-safe.
/// </summary>
/// <param name="bytesMax">The limit.</param>
/// <param name="shares">Returns the shares of all connections.</param>
/// <param name="onDropped">Is told how many connections one round has dropped.</param>
internal sealed class BufferBudget(long bytesMax, Func<IEnumerable<BufferShare>> shares, Action<int> onDropped)
{
    private long _bytes;
    private int _isDropping;

    public long Bytes => Volatile.Read(ref _bytes);

    public void Add(long bytes)
    {
        // On another thread, because the caller may hold its session's lock.
        if (Interlocked.Add(ref _bytes, bytes) > bytesMax && Interlocked.Exchange(ref _isDropping, 1) == 0)
            ThreadPool.UnsafeQueueUserWorkItem(static budget => budget.DropLargest(), this, preferLocal: true);
    }

    /// <summary>Frees a quarter of the budget, so that rounds are rare.</summary>
    private void DropLargest()
    {
        var dropped = 0;
        foreach (var share in shares().Where(share => share.Bytes > 0).OrderByDescending(share => share.Bytes))
        {
            if (Bytes <= bytesMax / 4 * 3)
                break;
            share.Drop();
            dropped++;
        }

        Volatile.Write(ref _isDropping, 0);
        if (dropped > 0)
            onDropped(dropped);
    }
}

/// <summary>What one connection holds of the <see cref="BufferBudget"/>. Thread-safe.</summary>
/// <param name="budget">The node's budget.</param>
/// <param name="abort">Ends the connection at once.</param>
internal sealed class BufferShare(BufferBudget budget, Action abort)
{
    /// <summary>The budget counts in steps of 16 KB, so that small frames do not contend for it.</summary>
    private const long Step = 16 * 1024;

    private const long Released = long.MinValue / 2;

    private long _bytes;

    /// <summary>Negative once the share is released.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Counts bytes, or with a negative number stops counting them.</summary>
    public void Add(long bytes)
    {
        var after = Interlocked.Add(ref _bytes, bytes);
        if (after > Released / 2 && Rounded(after) - Rounded(after - bytes) is var change and not 0)
            budget.Add(change);
    }

    /// <summary>Counts bytes until a task has ended.</summary>
    public async Task HoldAsync(long bytes, Task until)
    {
        Add(bytes);
        try
        {
            await until.ConfigureAwait(false);
        }
        finally
        {
            Add(-bytes);
        }
    }

    /// <summary>Stops counting for good.</summary>
    public void Release()
    {
        if (Interlocked.Exchange(ref _bytes, Released) is var held and > Released / 2)
            budget.Add(-Rounded(held));
    }

    public void Drop()
    {
        Release();
        abort();
    }

    private static long Rounded(long bytes) => bytes / Step * Step;
}
