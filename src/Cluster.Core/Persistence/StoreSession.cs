using System.Data.Common;

namespace ActorCluster.Persistence;

/// <summary>Statements of one transaction, the same for both databases.</summary>
/// <param name="connection">Whose transaction it is.</param>
/// <param name="transaction">Ended by whoever began it; null: each statement is one.</param>
/// <param name="secondsMax">For one statement; 0: as long as it needs.</param>
internal sealed class StoreSession(DbConnection connection, DbTransaction? transaction, int secondsMax = 0)
{
    private const int StatementsMax = 1_000;

    public DbConnection Connection { get; } = connection;

    /// <summary>Returns how many rows were changed.</summary>
    public async Task<int> RunAsync(string sql, params (string Name, object? Value)[] values)
    {
        await using var command = Command(sql, values);
        return await command.ExecuteNonQueryAsync().ConfigureAwait(false);
    }

    public async Task<List<T>> ReadAsync<T>(Func<DbDataReader, T> read, string sql, params (string Name, object? Value)[] values)
    {
        await using var command = Command(sql, values);
        await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
        var rows = new List<T>();
        while (await reader.ReadAsync().ConfigureAwait(false)) rows.Add(read(reader));
        return rows;
    }

    /// <summary>Runs statements in their order; on PostgreSQL in one round trip for many.</summary>
    public async Task RunAllAsync(IEnumerable<StoreStatement> statements)
    {
        if (!Connection.CanCreateBatch)
        {
            foreach (var statement in statements) await RunAsync(statement.Sql, [.. statement.Values.Select(v => (v.Name, (object?)v.Value))]).ConfigureAwait(false);
            return;
        }
        foreach (var some in statements.Chunk(StatementsMax))
        {
            await using var batch = Connection.CreateBatch();
            batch.Transaction = transaction;
            foreach (var statement in some)
            {
                var command = batch.CreateBatchCommand();
                command.CommandText = statement.Sql;
                foreach (var (name, value) in statement.Values)
                {
                    var parameter = command.CreateParameter();
                    (parameter.ParameterName, parameter.Value) = (name, value);
                    command.Parameters.Add(parameter);
                }
                batch.BatchCommands.Add(command);
            }
            await batch.ExecuteNonQueryAsync().ConfigureAwait(false);
        }
    }

    /// <summary>The number in the first row.</summary>
    public async Task<long> CountAsync(string sql, params (string Name, object? Value)[] values) => (await ReadAsync(row => row.GetInt64(0), sql, values).ConfigureAwait(false))[0];

    public DbCommand Command(string sql, params (string Name, object? Value)[] values)
    {
        var command = Connection.CreateCommand();
        (command.CommandText, command.Transaction, command.CommandTimeout) = (sql, transaction, secondsMax);
        foreach (var (name, value) in values)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = (name, value ?? DBNull.Value);
            command.Parameters.Add(parameter);
        }
        return command;
    }
}
