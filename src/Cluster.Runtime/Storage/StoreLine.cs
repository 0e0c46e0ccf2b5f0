namespace ActorCluster.Storage;

/// <summary>A connection of one's own, made anew after a failure. Thread-safe: one call at a time.</summary>
/// <param name="store">To which.</param>
/// <param name="opened">Run on each new connection.</param>
internal sealed class StoreLine(StoreAddress store, Func<StoreSession, Task>? opened = null) : IAsyncDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly WriteTurn _writers = new(store);
    private StoreSession? _session;
    private bool _isClosed;

    public StoreAddress Store => store;

    /// <exception cref="StoreUnavailableException">The store did not answer.</exception>
    public async Task<T> ReadAsync<T>(Func<StoreSession, Task<T>> call)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await store.Reach().ConfigureAwait(false);
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (_session is { IsUsable: false })
                await CloseAsync().ConfigureAwait(false);
            return await call(_session ?? await OpenAsync().ConfigureAwait(false)).ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreUnavailableException.IsCause(cause))
        {
            store.Health.Saw(cause);
            await CloseAsync().ConfigureAwait(false);
            throw new StoreUnavailableException(StoreErrors.WithCauses(cause), cause);
        }
        finally
        {
            _writers.Leave();
            _turn.Release();
        }
    }

    /// <exception cref="StoreUnavailableException">The store did not answer; it may be written.</exception>
    public Task<T> WriteAsync<T>(Func<StoreSession, Task<T>> call) =>
        ReadAsync(async db =>
        {
            await _writers.EnterAsync().ConfigureAwait(false);
            return await call(db).ConfigureAwait(false);
        });

    /// <summary>All of it or nothing. On SQLite nobody else writes meanwhile.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; it may be written.</exception>
    public Task<T> TransactAsync<T>(Func<StoreSession, Task<T>> work) =>
        WriteAsync(db =>
            Task.Run(async () => // On a thread that SQLite's driver may block.
            {
                await using var transaction = await db.BeginAsync().ConfigureAwait(false);
                var result = await work(db).ConfigureAwait(false);
                await transaction.CommitAsync().ConfigureAwait(false);
                return result;
            })
        );

    /// <inheritdoc cref="TransactAsync{T}" />
    public Task TransactAsync(Func<StoreSession, Task> work) =>
        TransactAsync(async db =>
        {
            await work(db).ConfigureAwait(false);
            return true;
        });

    public async ValueTask DisposeAsync()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        _isClosed = true;
        await CloseAsync().ConfigureAwait(false);
        _writers.Dispose();
        _turn.Release();
    }

    private async Task<StoreSession> OpenAsync()
    {
        var db = _session = await store.OpenAsync(SessionKind.Prompt).ConfigureAwait(false);
        if (opened is not null)
            await opened(db).ConfigureAwait(false);
        return db;
    }

    private async Task CloseAsync()
    {
        if (_session is not null)
            await _session.DisposeAsync().ConfigureAwait(false);
        _session = null;
    }
}
