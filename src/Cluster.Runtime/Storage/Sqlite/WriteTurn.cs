namespace ActorCluster.Storage;

/// <summary>
/// Queues a time-critical write fairly among the writers of a SQLite file, by taking the <see cref="WriteTurnstile"/>
/// with a timeout. SQLite itself has no queue: a waiting writer polls, and may never find the lock free while other
/// writers follow each other closely. On PostgreSQL, this class does nothing.
/// </summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class WriteTurn(StoreAddress store) : IDisposable
{
    private static readonly TimeSpan EnterTimeout = TimeSpan.FromSeconds(1);

    private WriteTurnstile? _turnstile;
    private Task _timedOutWait = Task.CompletedTask;
    private bool _isHeld;

    /// <summary>
    /// Waits for the turnstile. After a timeout, as when a paused writer holds it, the caller continues without it,
    /// because only fairness depends on it.
    /// </summary>
    /// <exception cref="IOException">The database's folder is unavailable.</exception>
    public async Task EnterAsync()
    {
        if (!store.Engine.HasOneWriter || !_timedOutWait.IsCompleted)
            return;
        var turnstile = _turnstile ??= WriteTurnstile.Open(store);
        // The wait gets its own thread, because the current holder needs the thread pool to finish its write.
        var entered = Task.Factory.StartNew(
            turnstile.Enter,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        _isHeld = await Task.WhenAny(entered, Task.Delay(EnterTimeout)).ConfigureAwait(false) == entered;
        if (_isHeld)
            await entered.ConfigureAwait(false);
        else
            _timedOutWait = ReleaseOnceEnteredAsync(turnstile, entered);
    }

    /// <summary>Releases the turnstile, if it is held.</summary>
    public void Leave()
    {
        if (_isHeld)
            _turnstile!.Leave();
        _isHeld = false;
    }

    public void Dispose()
    {
        // A turnstile that a thread is still waiting for stays open until the process ends.
        if (_timedOutWait.IsCompleted)
            _turnstile?.Dispose();
    }

    private static async Task ReleaseOnceEnteredAsync(WriteTurnstile turnstile, Task entered)
    {
        await entered.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        turnstile.Leave();
    }
}
