namespace ActorCluster.Gateway;

/// <summary>What all connections of one user share in the <see cref="BufferBudget"/>.</summary>
internal sealed class UserBuffers(string name)
{
    /// <summary>A page takes megabytes while it is read, and its size is not known before.</summary>
    private const int PagesAtOnce = 8;

    public string Name => name;

    /// <summary>Guarded by the budget's lock.</summary>
    public int Connections { get; set; }

    /// <summary>Held while a page is read for one of the connections.</summary>
    public SemaphoreSlim PageReads { get; } = new(PagesAtOnce);
}
