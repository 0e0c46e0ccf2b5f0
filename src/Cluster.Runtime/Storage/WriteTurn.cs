namespace ActorCluster.Storage;

/// <summary>A turn among the writers of an SQLite file, for whoever must decide something soon: SQLite itself lets him in by chance, between two writers that follow each other closely. PostgreSQL needs none.</summary>
/// <remarks>One user at a time.</remarks>
internal sealed class WriteTurn(StoreAddress store) : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private WriteTurnstile? _turnstile;
    private Task _late = Task.CompletedTask;
    private bool _isIn;

    /// <summary>Waits for it, but goes without it where a writer that is frozen holds it: only evenness rests on it.</summary>
    /// <exception cref="IOException">The store's folder is away.</exception>
    public async Task EnterAsync()
    {
        if (!store.Engine.HasOneWriter || !_late.IsCompleted)
            return;
        var turnstile = _turnstile ??= WriteTurnstile.Of(store);
        // Not on the pool, which whoever has the turn needs to end it.
        var entered = Task.Factory.StartNew(
            turnstile.Enter,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        _isIn = await Task.WhenAny(entered, Task.Delay(Patience)).ConfigureAwait(false) == entered;
        if (_isIn)
            await entered.ConfigureAwait(false);
        else
            _late = GiveBackAsync(turnstile, entered);
    }

    /// <summary>Gives it back, if it was there.</summary>
    public void Leave()
    {
        if (_isIn)
            _turnstile!.Leave();
        _isIn = false;
    }

    public void Dispose()
    {
        if (_late.IsCompleted)
            _turnstile?.Dispose(); // Else the process ends with it.
    }

    private static async Task GiveBackAsync(WriteTurnstile turnstile, Task entered)
    {
        await entered.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        turnstile.Leave();
    }
}
