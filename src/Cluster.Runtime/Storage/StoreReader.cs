using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Reads the store beside whoever writes it; on PostgreSQL through the node's pool. Thread-safe.</summary>
/// <param name="store">Which.</param>
/// <param name="connectionsMax">How much of the pool this reader may take; null for all of it.</param>
internal sealed class StoreReader(StoreAddress store, int? connectionsMax = null)
{
    private const int SqliteReaders = 2; // Its driver blocks a thread.

    private readonly SemaphoreSlim _readers = new(store.IsPostgres ? connectionsMax ?? int.MaxValue : SqliteReaders);

    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<T> RunAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await store.Reach().ConfigureAwait(false);
        await _readers.WaitAsync().ConfigureAwait(false);
        try
        {
            return await (store.IsPostgres ? FromPoolAsync(statement, read) : Task.Run(() => FromFileAsync(statement, read))).ConfigureAwait(false);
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

    private static async Task<T> ExecuteAsync<T>(DbCommand command, StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await using (command)
        {
            statement.Fill(command);
            await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
            return await read(reader).ConfigureAwait(false);
        }
    }

    private async Task<T> FromPoolAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        var (pool, left) = await store.Postgres.PoolAsync().ConfigureAwait(false);
        try
        {
            return await ExecuteAsync(pool.CreateCommand(), statement, read).WaitAsync(left).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is OperationCanceledException or ObjectDisposedException)
        {
            throw new NpgsqlException("The connection to the database was given up.", cause);
        }
    }

    private async Task<T> FromFileAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await using var connection = new SqliteConnection(store.ConnectionString);
        connection.Open();
        SqliteDurability.Apply(connection);
        return await ExecuteAsync(connection.CreateCommand(), statement, read).ConfigureAwait(false);
    }
}
