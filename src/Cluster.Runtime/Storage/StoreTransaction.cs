namespace ActorCluster.Storage;

/// <summary>A transaction that is rolled back unless it is committed. Unlike the driver's own, it never cancels its commit.</summary>
internal sealed class StoreTransaction(StoreSession db) : IAsyncDisposable
{
    private bool _isOver;

    public async Task CommitAsync()
    {
        await db.RunAsync("COMMIT").ConfigureAwait(false);
        _isOver = true;
    }

    public async ValueTask DisposeAsync()
    {
        if (_isOver || !db.IsUsable)
            return;
        _isOver = true;
        try
        {
            await db.RunAsync("ROLLBACK").ConfigureAwait(false);
        }
        catch (Microsoft.Data.Sqlite.SqliteException)
        {
            // After errors such as a full disk SQLite has rolled back already, and that error must reach the caller.
        }
    }
}
