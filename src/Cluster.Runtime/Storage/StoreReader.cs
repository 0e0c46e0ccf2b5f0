using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>Runs queries on pooled connections, concurrently with writers. Thread-safe.</summary>
/// <param name="store">The database.</param>
/// <param name="connectionsMax">
/// How many connections of the node's PostgreSQL pool this reader may use; null for all.
/// </param>
internal sealed class StoreReader(StoreAddress store, int? connectionsMax = null)
{
    private readonly SemaphoreSlim _readers = new(store.Engine.ReadersMax(connectionsMax));

    /// <summary>Runs a query, and passes its data reader to <paramref name="read"/>.</summary>
    /// <exception cref="DbException">The database failed or did not reply.</exception>
    public async Task<T> RunAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await store.BeforeAccess().ConfigureAwait(false);
        await _readers.WaitAsync(statement.Abandoned).ConfigureAwait(false);
        try
        {
            return await store.Engine.ReadAsync(store, statement, read).ConfigureAwait(false);
        }
        catch (DbException cause)
        {
            store.Health.RecordError(cause);
            throw;
        }
        finally
        {
            _readers.Release();
        }
    }

    /// <summary>Runs a query, and maps each of its rows.</summary>
    /// <exception cref="DbException">The database failed or did not reply.</exception>
    public Task<List<T>> ReadAsync<T>(StoreStatement statement, Func<DbDataReader, T> read) =>
        RunAsync(statement, reader => SqlRows.MapAsync(reader, read));
}
