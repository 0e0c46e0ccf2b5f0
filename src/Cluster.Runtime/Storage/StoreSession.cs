using System.Data.Common;
using ActorCluster.Common;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Runs statements on one connection, the same way on both databases. One call at a time.</summary>
/// <param name="connection">Open.</param>
/// <param name="transaction">Ended by the caller that began it; null for none, or for one of <see cref="BeginAsync"/>.</param>
internal abstract class StoreSession(DbConnection connection, DbTransaction? transaction) : IAsyncDisposable
{
    private const int StatementsMax = 1_000;

    public DbConnection Connection { get; } = connection;

    /// <summary>Whether further statements can be sent.</summary>
    public virtual bool IsUsable => Connection.State == System.Data.ConnectionState.Open;

    /// <summary>Whether a statement was abandoned, and may still be running.</summary>
    protected virtual bool HasAbandoned => false;

    /// <summary>The driver's time limit for a command, in seconds; 0 for none.</summary>
    protected abstract int CommandTimeout { get; }

    /// <summary>A session without time limits on a connection that the caller has opened.</summary>
    public static StoreSession On(DbConnection connection, DbTransaction? transaction = null) =>
        connection is NpgsqlConnection
            ? new PostgresSession(connection, transaction)
            : new SqliteSession(connection, transaction);

    /// <summary>Returns how many rows were changed.</summary>
    public Task<int> RunAsync(string sql, params (string Name, object? Value)[] values) =>
        UseAsync(Command(sql, values), command => command.ExecuteNonQueryAsync());

    public Task<List<T>> ReadAsync<T>(
        Func<DbDataReader, T> read,
        string sql,
        params (string Name, object? Value)[] values
    ) => UseAsync(Command(sql, values), async command =>
        {
            await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
            return await SqlRows.MapAsync(reader, read).ConfigureAwait(false);
        });

    /// <summary>The first value of the first row; null without a row.</summary>
    public Task<object?> AskAsync(string sql, params (string Name, object? Value)[] values) =>
        UseAsync(Command(sql, values), command => command.ExecuteScalarAsync());

    /// <summary>The number in the first row.</summary>
    public async Task<long> CountAsync(string sql, params (string Name, object? Value)[] values) =>
        (await ReadAsync(row => row.GetInt64(0), sql, values).ConfigureAwait(false))[0];

    /// <summary>Runs statements in their order; on PostgreSQL in one round trip for many.</summary>
    public async Task RunAllAsync(IEnumerable<StoreStatement> statements)
    {
        if (!Connection.CanCreateBatch)
        {
            foreach (var statement in statements)
                await RunAsync(statement.Sql, statement.Values!).ConfigureAwait(false);
            return;
        }

        foreach (var some in statements.Chunk(StatementsMax))
        {
            var batch = Connection.CreateBatch();
            batch.Transaction = transaction;
            batch.Timeout = 0;
            foreach (var statement in some)
            {
                var command = batch.CreateBatchCommand();
                command.CommandText = statement.Sql;
                SqlRows.Bind(command.Parameters, command.CreateParameter, statement.Values!);
                batch.BatchCommands.Add(command);
            }

            await UseAsync(batch, all => all.ExecuteNonQueryAsync()).ConfigureAwait(false);
        }
    }

    /// <summary>Begins a transaction that writes. On SQLite nobody else writes until it ends.</summary>
    public abstract Task<StoreTransaction> BeginAsync();

    /// <summary>Runs a command of <see cref="Connection"/> within the session's time limit.</summary>
    /// <exception cref="TimeoutException">It was abandoned, and may still take effect.</exception>
    public abstract Task<T> AwaitAsync<T>(Func<Task<T>> run);

    public DbCommand Command(string sql, params (string Name, object? Value)[] values)
    {
        var command = Connection.CreateCommand();
        command.CommandText = sql;
        command.Transaction = transaction;
        command.CommandTimeout = CommandTimeout;
        SqlRows.Bind(command.Parameters, command.CreateParameter, values);
        return command;
    }

    /// <summary>Closes the connection; after an abandoned statement, once that has ended.</summary>
    public virtual ValueTask DisposeAsync() => Connection.DisposeAsync();

    private async Task<T> UseAsync<TCommand, T>(TCommand command, Func<TCommand, Task<T>> run)
        where TCommand : IDisposable
    {
        try
        {
            FaultPoints.Pass(FaultPoints.Sql, (command as DbCommand)?.CommandText ?? "");
            return await AwaitAsync(() => run(command)).ConfigureAwait(false);
        }
        finally
        {
            if (!HasAbandoned)
                command.Dispose();
        }
    }
}
