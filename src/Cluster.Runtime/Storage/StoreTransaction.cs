namespace ActorCluster.Storage;

/// <summary>
/// A transaction that is rolled back unless it is committed. Unlike the driver's own, it never cancels its commit.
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
            // After an error such as a full disk, SQLite has already rolled back. That first error must reach the
            // caller.
        }
    }
}
