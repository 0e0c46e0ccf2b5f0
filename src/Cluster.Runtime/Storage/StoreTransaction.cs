namespace ActorCluster.Storage;

/// <summary>
/// A transaction that is rolled back unless it is committed. Unlike the driver's own transaction, it never cancels its
/// commit; <see cref="PostgresSession"/> explains why.
/// </summary>
internal sealed class StoreTransaction(StoreSession db) : IAsyncDisposable
{
    private bool _hasEnded;

    public async Task CommitAsync()
    {
        await db.RunAsync("COMMIT").ConfigureAwait(false);
        _hasEnded = true;
    }

    public async ValueTask DisposeAsync()
    {
        if (_hasEnded || !db.IsUsable)
            return;
        _hasEnded = true;
        try
        {
            await db.RunAsync("ROLLBACK").ConfigureAwait(false);
        }
        catch (Microsoft.Data.Sqlite.SqliteException)
        {
            // After an error such as a full disk, SQLite has already rolled back, so this ROLLBACK fails. Ignore that,
            // so that the original error reaches the caller.
        }
    }
}
