namespace ActorCluster.Storage;

/// <summary>
/// One connection that callers borrow in turn. It stays open, so that no other process can take its place at the
/// server. Thread-safe.
/// </summary>
/// <remarks>A caller that borrows it twice waits for itself, and fails.</remarks>
/// <param name="open">Opens the connection, at first and after a failure.</param>
internal sealed class SharedSession(Func<Task<PostgresSession>> open) : IAsyncDisposable
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private PostgresSession? _idle;
    private volatile bool _isClosed;

    /// <summary>Returns a session whose disposal gives the connection back.</summary>
    /// <exception cref="TimeoutException">Other callers have held it for too long.</exception>
    public async Task<StoreSession> BorrowAsync()
    {
        if (!await _turn.WaitAsync(WaitMax).ConfigureAwait(false))
            throw new TimeoutException($"The node's shared connection has been busy for {WaitMax.TotalSeconds} s.");
        try
        {
            var session = Interlocked.Exchange(ref _idle, null);
            if (session is not null && !await session.CanReuseAsync().ConfigureAwait(false))
            {
                await session.DisposeAsync().ConfigureAwait(false);
                session = null;
            }

            return (session ?? await open().ConfigureAwait(false)).Lend(GiveBackAsync);
        }
        catch
        {
            _turn.Release();
            throw;
        }
    }

    /// <summary>Closes the connection now, or when its borrower gives it back.</summary>
    public ValueTask DisposeAsync()
    {
        _isClosed = true;
        return Interlocked.Exchange(ref _idle, null)?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    private ValueTask GiveBackAsync(PostgresSession? session)
    {
        Interlocked.Exchange(ref _idle, session);
        _turn.Release();
        return _isClosed ? DisposeAsync() : ValueTask.CompletedTask;
    }
}
