using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>Reads the store beside whoever writes it; on PostgreSQL through the node's pool. Thread-safe.</summary>
/// <param name="store">Which.</param>
/// <param name="connectionsMax">How much of the pool this reader may take; null for all of it.</param>
internal sealed class StoreReader(StoreAddress store, int? connectionsMax = null)
{
    private readonly SemaphoreSlim _readers = new(store.Engine.ReadersMax(connectionsMax));

    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<T> RunAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await store.Reach().ConfigureAwait(false);
        await _readers.WaitAsync().ConfigureAwait(false);
        try
        {
            return await store.Engine.ReadAsync(store, statement, read).ConfigureAwait(false);
        }
        catch (DbException cause)
        {
            store.Health.Saw(cause);
            throw;
        }
        finally
        {
            _readers.Release();
        }
    }

    /// <summary>All rows.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<T>> ReadAsync<T>(StoreStatement statement, Func<DbDataReader, T> read) =>
        RunAsync(statement, reader => SqlRows.MapAsync(reader, read));
}
