namespace ActorCluster.Storage;

/// <summary>
/// A dedicated database connection that is opened on first use, and reopened after a failure. Thread-safe: it runs one
/// call at a time. If the node has few connections, each call borrows a shared one instead, so a call must not wait for
/// that of another instance.
/// </summary>
/// <param name="store">The database.</param>
/// <param name="onOpened">Runs on each new connection before its first use.</param>
internal sealed class StoreConnection(StoreAddress store, Func<StoreSession, Task>? onOpened = null) : IAsyncDisposable
{
    private readonly SemaphoreSlim _oneCall = new(1);
    private readonly WriteTurn _writeTurn = new(store);
    private StoreSession? _session;
    private bool _isClosed;

    public StoreAddress Store => store;

    public SessionKind Kind { get; init; } = SessionKind.ShortStatements;

    /// <summary>Runs a call that only reads.</summary>
    /// <exception cref="StoreUnavailableException">The database failed or did not reply.</exception>
    public async Task<T> ReadAsync<T>(Func<StoreSession, Task<T>> call)
    {
        await _oneCall.WaitAsync().ConfigureAwait(false);
        try
        {
            await store.BeforeAccess().ConfigureAwait(false);
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (_session is { IsUsable: false })
                await CloseAsync().ConfigureAwait(false);
            return await call(_session ?? await OpenAsync().ConfigureAwait(false)).ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreUnavailableException.IsCause(cause))
        {
            store.Health.RecordError(cause);
            await CloseAsync().ConfigureAwait(false);
            throw new StoreUnavailableException(StoreErrors.DescribeWithCauses(cause), cause);
        }
        finally
        {
            if (_session is { IsBorrowed: true })
                await CloseAsync().ConfigureAwait(false);
            _writeTurn.Leave();
            _oneCall.Release();
        }
    }

    /// <summary>Runs a call that writes. On SQLite, it first queues behind the other writers.</summary>
    /// <exception cref="StoreUnavailableException">
    /// The database failed or did not reply; the write may have taken effect.
    /// </exception>
    public Task<T> WriteAsync<T>(Func<StoreSession, Task<T>> call) =>
        ReadAsync(async db =>
        {
            await _writeTurn.EnterAsync().ConfigureAwait(false);
            return await call(db).ConfigureAwait(false);
        });

    /// <summary>Runs work in one transaction. On SQLite, no other connection writes meanwhile.</summary>
    /// <exception cref="StoreUnavailableException">
    /// The database failed or did not reply; the transaction may have been committed.
    /// </exception>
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
        await _oneCall.WaitAsync().ConfigureAwait(false);
        _isClosed = true;
        await CloseAsync().ConfigureAwait(false);
        _writeTurn.Dispose();
        _oneCall.Release();
    }

    private async Task<StoreSession> OpenAsync()
    {
        var db = _session = await store.OpenAsync(Kind).ConfigureAwait(false);
        if (onOpened is not null)
            await onOpened(db).ConfigureAwait(false);
        return db;
    }

    private async Task CloseAsync()
    {
        if (_session is not null)
            await _session.DisposeAsync().ConfigureAwait(false);
        _session = null;
    }
}
