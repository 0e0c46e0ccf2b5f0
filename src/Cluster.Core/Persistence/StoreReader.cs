using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Persistence;

/// <summary>Reads the store beside whoever writes it. Thread-safe.</summary>
internal sealed class StoreReader : IAsyncDisposable
{
    private readonly StoreAddress _store;
    private readonly NpgsqlDataSource? _postgres;
    private readonly SemaphoreSlim _readers = new(2); // SQLite's driver blocks its thread.

    /// <param name="store">Which.</param>
    /// <param name="connectionsMax">Most connections to PostgreSQL; null: as the connection string says.</param>
    public StoreReader(StoreAddress store, int? connectionsMax = null)
    {
        _store = store;
        if (!store.IsPostgres) return;
        var connection = new NpgsqlConnectionStringBuilder(store.ConnectionString);
        if (connectionsMax is { } most) (connection.MaxPoolSize, connection.MinPoolSize) = (most, 0);
        _postgres = NpgsqlDataSource.Create(connection);
    }

    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<T> RunAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await _store.Reach().ConfigureAwait(false);
        if (_postgres is not null)
        {
            await using var command = _postgres.CreateCommand();
            statement.Fill(command);
            await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
            return await read(reader).ConfigureAwait(false);
        }
        await _readers.WaitAsync().ConfigureAwait(false);
        try
        {
            return await Task.Run(async () =>
            {
                await using var connection = new SqliteConnection(_store.ConnectionString);
                connection.Open();
                await using var command = connection.CreateCommand();
                statement.Fill(command);
                await using var reader = command.ExecuteReader();
                return await read(reader).ConfigureAwait(false);
            }).ConfigureAwait(false);
        }
        finally
        {
            _readers.Release();
        }
    }

    /// <summary>All rows.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<T>> ReadAsync<T>(StoreStatement statement, Func<DbDataReader, T> read) => RunAsync(statement, async reader =>
    {
        var rows = new List<T>();
        while (await reader.ReadAsync().ConfigureAwait(false)) rows.Add(read(reader));
        return rows;
    });

    public ValueTask DisposeAsync()
    {
        _readers.Dispose();
        return _postgres?.DisposeAsync() ?? ValueTask.CompletedTask;
    }
}
