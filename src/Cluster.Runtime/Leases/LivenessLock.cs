namespace ActorCluster.Leases;

/// <summary>
/// A file lock or PostgreSQL advisory lock that a process keeps while it holds leases. It is released when the process
/// ends, so other processes can detect a crash without waiting for the leases to expire.
/// </summary>
/// <param name="server">The value of <see cref="Server"/>.</param>
internal sealed class LivenessLock(long server) : IDisposable
{
    private readonly CancellationTokenSource _released = new();

    /// <summary>Identifies the run of the PostgreSQL server in which the lock was taken; 0 on SQLite.</summary>
    public long Server => server;

    public bool IsHeld => !_released.IsCancellationRequested;

    /// <summary>
    /// Cancelled by <see cref="Dispose"/>. The code that took the lock then closes its file or session.
    /// </summary>
    public CancellationToken Released => _released.Token;

    public void Dispose() => _released.Cancel();
}
