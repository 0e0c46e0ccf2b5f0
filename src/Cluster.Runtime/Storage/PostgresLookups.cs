using System.Data.Common;
using System.Diagnostics;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Runs each <see cref="StoreStatement.IsLookup"/> prepared, since planning it takes longer than running it. Thread-safe.
/// </summary>
internal sealed class PostgresLookups
{
    /// <summary>The plan serves all values, so it must not read all of a room's rows into a bitmap. Both end with the lookup.</summary>
    private const string Settings =
        "SELECT set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_bitmapscan', 'off', true)";

    /// <summary>The backends whose plans were made after <see cref="_renewedAt"/>.</summary>
    private readonly HashSet<int> _renewed = [];
    private long _renewedAt = Stopwatch.GetTimestamp();

    /// <summary>A plan that was made for a small table reads all of it, and PostgreSQL keeps it until the table is next analysed.</summary>
    public TimeSpan PlansKeptFor { get; set; } = TimeSpan.FromSeconds(10);

    public async Task<T> RunAsync<T>(NpgsqlDataSource pool, StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await using var connection = await pool.OpenConnectionAsync().ConfigureAwait(false);
        if (IsDue(connection.ProcessID))
        {
            await using var discard = new NpgsqlCommand("DISCARD PLANS", connection);
            await discard.ExecuteNonQueryAsync().ConfigureAwait(false);
        }

        await using var command = connection.CreateCommand();
        (statement with { Sql = $"{Settings}; {statement.Sql}" }).Fill(command);
        await command.PrepareAsync().ConfigureAwait(false); // Without a round trip if the connection has it already.
        await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
        await reader.NextResultAsync().ConfigureAwait(false);
        return await read(reader).ConfigureAwait(false);
    }

    private bool IsDue(int backend)
    {
        lock (_renewed)
        {
            if (Stopwatch.GetElapsedTime(_renewedAt) >= PlansKeptFor)
            {
                _renewed.Clear();
                _renewedAt = Stopwatch.GetTimestamp();
            }

            return _renewed.Add(backend);
        }
    }
}
