using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>
/// Runs lookups (<see cref="StoreStatement.IsLookup"/>) as prepared statements, because compiling one takes longer than
/// running it. Thread-safe.
/// </summary>
/// <remarks>
/// The driver drops a connection's statements when it returns to the pool. So a few connections are held back, for a
/// second at a time.
/// </remarks>
internal sealed class SqliteLookups(string connectionString)
{
    private const int HeldMax = 4;
    private static readonly TimeSpan s_heldFor = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Stack<PreparedConnection> _idle = new();
    private bool _isReleaseScheduled;

    public async Task<T> RunAsync<T>(StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        var connection = TryTake() ?? new PreparedConnection(connectionString);
        try
        {
            T result;
            using (var reader = connection.CommandFor(statement).ExecuteReader())
                result = await read(reader).ConfigureAwait(false);
            if (TryHold(connection))
                connection = null;
            return result;
        }
        finally
        {
            connection?.Dispose();
        }
    }

    /// <summary>Returns the idle connections to the driver's pool.</summary>
    public void Release()
    {
        lock (_lock)
        {
            _isReleaseScheduled = false;
            while (_idle.TryPop(out var connection))
                connection.Dispose();
        }
    }

    private PreparedConnection? TryTake()
    {
        lock (_lock)
            return _idle.TryPop(out var connection) ? connection : null;
    }

    private bool TryHold(PreparedConnection connection)
    {
        lock (_lock)
        {
            if (_idle.Count == HeldMax)
                return false;
            _idle.Push(connection);
            if (!_isReleaseScheduled)
                _ = ReleaseLaterAsync();
            _isReleaseScheduled = true;
            return true;
        }
    }

    private async Task ReleaseLaterAsync()
    {
        await Task.Delay(s_heldFor).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        Release();
    }

    private sealed class PreparedConnection(string connectionString) : IDisposable
    {
        private readonly SqliteConnection _connection = new(connectionString);
        private readonly Dictionary<string, SqliteCommand> _commands = new(StringComparer.Ordinal);

        public SqliteCommand CommandFor(StoreStatement statement)
        {
            if (_commands.Count == 0)
            {
                _connection.Open();
                SqliteDurability.Apply(_connection);
            }

            if (!_commands.TryGetValue(statement.Sql, out var command))
                _commands[statement.Sql] = command = _connection.CreateCommand();
            command.Parameters.Clear();
            statement.Fill(command);
            return command;
        }

        public void Dispose() => _connection.Dispose(); // This disposes its commands.
    }
}
