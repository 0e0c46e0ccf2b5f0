namespace ActorCluster.Gateway;

/// <summary>What one connection holds of the <see cref="BufferBudget"/>. Thread-safe.</summary>
/// <param name="budget">The node's budget.</param>
/// <param name="user">Whose connection it is.</param>
/// <param name="abort">Ends the connection at once.</param>
internal sealed class BufferShare(BufferBudget budget, UserBuffers user, Action abort)
{
    /// <summary>The budget counts in steps of 16 KB, so that small frames do not contend for it.</summary>
    private const long Step = 16 * 1024;

    private const long Released = long.MinValue / 2;

    private long _bytes;

    public UserBuffers User => user;

    /// <summary>Negative once the share is released.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Counts bytes, or with a negative number stops counting them.</summary>
    public void Add(long bytes)
    {
        var after = Interlocked.Add(ref _bytes, bytes);
        if (after > Released / 2 && Rounded(after) - Rounded(after - bytes) is var change and not 0)
            budget.Add(user, change);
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
        budget.Remove(this);
        if (Interlocked.Exchange(ref _bytes, Released) is var held and > Released / 2)
            budget.Add(user, -Rounded(held));
    }

    public void Drop()
    {
        Release();
        abort();
    }

    private static long Rounded(long bytes) => bytes / Step * Step;
}
