using System.Data.Common;
using System.Diagnostics;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Runs lookups (<see cref="StoreStatement.IsLookup"/>) as prepared statements, because planning one takes longer than
/// running it. Thread-safe.
/// </summary>
/// <remarks>
/// A plan that was made for a small table scans all of it, and PostgreSQL would keep it until the table is next
/// analysed. So plans are discarded when a table has changed its order of magnitude.
/// </remarks>
internal sealed class PostgresLookups(string schema)
{
    /// <summary>
    /// Selects a text that changes when a table's rows have doubled or halved. The statistics need no lock on a table.
    /// A server that keeps none gives a new text each time.
    /// </summary>
    private const string SizesSql = """
        SELECT concat(
            string_agg(CAST(floor(ln(1 + pg_stat_get_live_tuples(c.oid) / 256) / ln(2)) AS text), ' ' ORDER BY c.oid),
            CASE WHEN current_setting('track_counts') = 'off' THEN now() END)
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname = $1 AND c.relkind = 'r'
        """;

    /// <summary>The server processes of closed connections are forgotten when there are this many in all.</summary>
    private const int BackendsMax = 1_000;

    private readonly Lock _lock = new();

    /// <summary>The ids of the server processes whose plans were made for <see cref="_sizes"/>.</summary>
    private readonly HashSet<int> _backendsWithFreshPlans = [];
    private string? _sizes;
    private long _checkedAt;

    /// <summary>How often the sizes of the tables are compared.</summary>
    public TimeSpan PlansKeptFor { get; set; } = TimeSpan.FromSeconds(10);

    public async Task<T> RunAsync<T>(NpgsqlDataSource pool, StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await using var connection = await pool.OpenConnectionAsync().ConfigureAwait(false);
        if (TryBeginCheck())
            await CheckSizesAsync(connection).ConfigureAwait(false);
        if (ShouldDiscardPlans(connection.ProcessID))
        {
            await using var discard = new NpgsqlCommand("DISCARD PLANS", connection);
            await discard.ExecuteNonQueryAsync().ConfigureAwait(false);
        }

        await using var command = connection.CreateCommand();
        var settings = statement.ForcesIndex ? PostgresPlans.OnceByIndex : PostgresPlans.Once;
        (statement with { Sql = $"{settings}; {statement.Sql}" }).Fill(command);
        await command.PrepareAsync().ConfigureAwait(false); // Without a round trip if the connection has it already.
        await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
        await reader.NextResultAsync().ConfigureAwait(false);
        return await read(reader).ConfigureAwait(false);
    }

    private bool TryBeginCheck()
    {
        lock (_lock)
        {
            if (_checkedAt != 0 && Stopwatch.GetElapsedTime(_checkedAt) < PlansKeptFor)
                return false;
            _checkedAt = Stopwatch.GetTimestamp();
            return true;
        }
    }

    private async Task CheckSizesAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand(SizesSql, connection) { Parameters = { new() { Value = schema } } };
        var sizes = (string?)await command.ExecuteScalarAsync().ConfigureAwait(false);
        lock (_lock)
        {
            if (sizes != _sizes || _backendsWithFreshPlans.Count >= BackendsMax)
                _backendsWithFreshPlans.Clear();
            _sizes = sizes;
        }
    }

    private bool ShouldDiscardPlans(int backend)
    {
        lock (_lock)
            return _backendsWithFreshPlans.Add(backend);
    }
}
