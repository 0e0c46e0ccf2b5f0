namespace ActorCluster.Gateway;

/// <summary>What all connections of one user share in the <see cref="BufferBudget"/>.</summary>
internal sealed class UserBuffers(string name)
{
    /// <summary>A page takes megabytes while it is read, and its size is not known before.</summary>
    private const int PagesAtOnce = 8;

    private long _bytes;

    public string Name => name;

    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Guarded by the budget's lock.</summary>
    public int Connections { get; set; }

    /// <summary>Held while a page is read for one of the connections.</summary>
    public SemaphoreSlim PageReads { get; } = new(PagesAtOnce);

    /// <summary>Returns the new sum.</summary>
    public long Add(long bytes) => Interlocked.Add(ref _bytes, bytes);
}
