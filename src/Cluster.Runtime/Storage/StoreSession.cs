using System.Data.Common;
using ActorCluster.Common;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Runs statements on one connection, in the same way on SQLite and PostgreSQL. Not thread-safe.</summary>
/// <param name="connection">An open connection.</param>
/// <param name="transaction">
/// A transaction that the caller has begun and will end; null if there is none, or if <see cref="BeginAsync"/> begins
/// it.
/// </param>
internal abstract class StoreSession(DbConnection connection, DbTransaction? transaction) : IAsyncDisposable
{
    private const int StatementsPerBatch = 1_000;

    public DbConnection Connection { get; } = connection;

    /// <summary>Whether further statements can be sent.</summary>
    public virtual bool IsUsable => Connection.State == System.Data.ConnectionState.Open;

    /// <summary>Whether others wait for the connection, so that the session must be disposed after each use.</summary>
    public virtual bool IsBorrowed => false;

    /// <summary>Whether a statement was abandoned, and may still be running.</summary>
    protected virtual bool HasAbandoned => false;

    /// <summary>The driver's time limit for a command, in seconds; 0 for none.</summary>
    protected abstract int CommandTimeout { get; }

    /// <summary>Creates a session without timeouts on a connection that the caller has opened.</summary>
    public static StoreSession On(DbConnection connection, DbTransaction? transaction = null) =>
        connection is NpgsqlConnection
            ? new PostgresSession(connection, transaction)
            : new SqliteSession(connection, transaction);

    /// <summary>Runs a statement, and returns how many rows it changed.</summary>
    public Task<int> RunAsync(string sql, params (string Name, object? Value)[] values) =>
        ExecuteAndDisposeAsync(Command(sql, values), command => command.ExecuteNonQueryAsync());

    /// <summary>Runs a query, and maps each of its rows.</summary>
    public Task<List<T>> ReadAsync<T>(
        Func<DbDataReader, T> read,
        string sql,
        params (string Name, object? Value)[] values
    ) => ExecuteAndDisposeAsync(Command(sql, values), async command =>
        {
            await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
            return await SqlRows.MapAsync(reader, read).ConfigureAwait(false);
        });

    /// <summary>Runs a query, and returns the first value of its first row; null if there is no row.</summary>
    public Task<object?> ScalarAsync(string sql, params (string Name, object? Value)[] values) =>
        ExecuteAndDisposeAsync(Command(sql, values), command => command.ExecuteScalarAsync());

    /// <summary>Runs a query, and returns the number in its first row.</summary>
    public async Task<long> CountAsync(string sql, params (string Name, object? Value)[] values) =>
        (await ReadAsync(row => row.GetInt64(0), sql, values).ConfigureAwait(false))[0];

    /// <summary>Runs statements in order. On PostgreSQL, they are sent in batches, each in one round trip.</summary>
    public async Task RunAllAsync(IEnumerable<StoreStatement> statements)
    {
        if (!Connection.CanCreateBatch)
        {
            foreach (var statement in statements)
                await RunAsync(statement.Sql, statement.Values!).ConfigureAwait(false);
            return;
        }

        foreach (var chunk in statements.Chunk(StatementsPerBatch))
            await ExecuteAndDisposeAsync(BatchOf(chunk), all => all.ExecuteNonQueryAsync()).ConfigureAwait(false);
    }

    /// <summary>
    /// Runs statements in one round trip to PostgreSQL, and returns how many rows each has changed. The connection
    /// keeps them prepared, so their texts must come from a small, fixed set.
    /// </summary>
    public Task<List<int>> RunPreparedAsync(IEnumerable<StoreStatement> statements) =>
        ExecuteAndDisposeAsync(BatchOf(statements), async batch =>
        {
            await batch.PrepareAsync().ConfigureAwait(false);
            await batch.ExecuteNonQueryAsync().ConfigureAwait(false);
            return batch.BatchCommands.Select(command => command.RecordsAffected).ToList();
        });

    /// <summary>Begins a write transaction. On SQLite, no other connection writes until it ends.</summary>
    public abstract Task<StoreTransaction> BeginAsync();

    /// <summary>Runs a command of <see cref="Connection"/> within the session's time limit.</summary>
    /// <exception cref="TimeoutException">The command was abandoned, and may still take effect.</exception>
    public abstract Task<T> RunWithTimeoutAsync<T>(Func<Task<T>> run);

    public DbCommand Command(string sql, params (string Name, object? Value)[] values)
    {
        var command = Connection.CreateCommand();
        command.CommandText = sql;
        command.Transaction = transaction;
        command.CommandTimeout = CommandTimeout;
        SqlRows.Bind(command.Parameters, command.CreateParameter, values);
        return command;
    }

    /// <summary>
    /// Closes the connection. If a statement was abandoned, that happens once the statement has ended.
    /// </summary>
    public virtual ValueTask DisposeAsync() => Connection.DisposeAsync();

    private DbBatch BatchOf(IEnumerable<StoreStatement> statements)
    {
        var batch = Connection.CreateBatch();
        batch.Transaction = transaction;
        batch.Timeout = 0;
        foreach (var statement in statements)
        {
            var command = batch.CreateBatchCommand();
            command.CommandText = statement.Sql;
            SqlRows.Bind(command.Parameters, command.CreateParameter, statement.Values!);
            batch.BatchCommands.Add(command);
        }

        return batch;
    }

    private async Task<T> ExecuteAndDisposeAsync<TCommand, T>(TCommand command, Func<TCommand, Task<T>> run)
        where TCommand : IDisposable
    {
        try
        {
            FaultPoints.Pass(FaultPoints.Sql, (command as DbCommand)?.CommandText ?? "");
            return await RunWithTimeoutAsync(() => run(command)).ConfigureAwait(false);
        }
        finally
        {
            if (!HasAbandoned)
                command.Dispose();
        }
    }
}
