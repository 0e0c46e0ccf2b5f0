using System.Data.Common;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Runs statements on one connection, the same way on both databases. One call at a time.</summary>
/// <remarks>
/// A statement on PostgreSQL is never cancelled. A cancelled commit stops waiting for the synchronous standby and becomes visible all the same, so
/// users could see a message that a fail-over then loses. A statement that takes too long is abandoned instead, and the session is of no more use.
/// </remarks>
/// <param name="connection">Open.</param>
/// <param name="transaction">Ended by the caller that began it; null for none, or for one of <see cref="BeginAsync"/>.</param>
/// <param name="secondsMax">For one statement; 0 for no limit.</param>
internal sealed class StoreSession(DbConnection connection, DbTransaction? transaction, int secondsMax = 0) : IAsyncDisposable
{
    public const string TakenOver = "Another database host has taken over.";

    private const int StatementsMax = 1_000;

    private Task? _abandoned;

    public DbConnection Connection { get; } = connection;

    /// <inheritdoc cref="PostgresHosts.Choice.Left" />
    public CancellationToken Left { get; init; }

    /// <summary>Told of a statement that is abandoned.</summary>
    public Action<Task>? Abandoned { get; init; }

    /// <summary>Whether further statements can be sent.</summary>
    public bool IsUsable => _abandoned is null && !Left.IsCancellationRequested && Connection.State == System.Data.ConnectionState.Open;

    private bool IsPostgres => Connection is NpgsqlConnection;

    /// <summary>Returns how many rows were changed.</summary>
    public Task<int> RunAsync(string sql, params (string Name, object? Value)[] values) =>
        UseAsync(Command(sql, values), command => command.ExecuteNonQueryAsync());

    public Task<List<T>> ReadAsync<T>(Func<DbDataReader, T> read, string sql, params (string Name, object? Value)[] values) =>
        UseAsync(Command(sql, values), async command =>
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
            foreach (var statement in statements) await RunAsync(statement.Sql, statement.Values!).ConfigureAwait(false);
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
    public async Task<StoreTransaction> BeginAsync()
    {
        // Whatever the server's default is: what is read after a wait for a lock must be current.
        if (IsPostgres) await RunAsync("BEGIN ISOLATION LEVEL READ COMMITTED").ConfigureAwait(false);
        else await Task.Run(() => RunAsync("BEGIN IMMEDIATE")).ConfigureAwait(false); // SQLite's driver blocks.
        return new StoreTransaction(this);
    }

    /// <summary>Runs a command of <see cref="Connection"/> within the session's time limit.</summary>
    /// <exception cref="TimeoutException">It was abandoned, and may still take effect.</exception>
    public async Task<T> AwaitAsync<T>(Func<Task<T>> run)
    {
        if (!IsPostgres) return await run().ConfigureAwait(false);
        if (!IsUsable) throw new NpgsqlException("The connection to the database has ended.");
        var running = run();
        var limit = secondsMax > 0 ? TimeSpan.FromSeconds(secondsMax) : Timeout.InfiniteTimeSpan;
        await ((Task)running).WaitAsync(limit, Left).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (running.IsCompleted) return await running.ConfigureAwait(false);
        _abandoned = running;
        Abandoned?.Invoke(running);
        throw new TimeoutException(Left.IsCancellationRequested ? TakenOver : $"No answer within {secondsMax} s.");
    }

    public DbCommand Command(string sql, params (string Name, object? Value)[] values)
    {
        var command = Connection.CreateCommand();
        command.CommandText = sql;
        command.Transaction = transaction;
        command.CommandTimeout = IsPostgres ? 0 : secondsMax;
        SqlRows.Bind(command.Parameters, command.CreateParameter, values);
        return command;
    }

    /// <summary>Closes the connection; after an abandoned statement, once that has ended.</summary>
    public ValueTask DisposeAsync()
    {
        if (_abandoned is null) return Connection.DisposeAsync();
        _ = CloseAfterAsync(_abandoned);
        return ValueTask.CompletedTask;
    }

    private async Task CloseAfterAsync(Task abandoned)
    {
        await abandoned.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Connection.DisposeAsync().ConfigureAwait(false);
    }

    private async Task<T> UseAsync<TCommand, T>(TCommand command, Func<TCommand, Task<T>> run)
        where TCommand : IDisposable
    {
        try
        {
            return await AwaitAsync(() => run(command)).ConfigureAwait(false);
        }
        finally
        {
            if (_abandoned is null) command.Dispose();
        }
    }
}
