using System.Data.Common;
using System.Diagnostics;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Runs lookups (<see cref="StoreStatement.IsLookup"/>) as prepared statements, because planning one takes longer than
/// running it. Thread-safe.
/// </summary>
internal sealed class PostgresLookups
{
    /// <summary>
    /// Forces a generic plan, which PostgreSQL reuses for all parameter values. Bitmap scans are disabled, because a
    /// bitmap scan would collect all rows of a chat room, however large, to return a few. Both settings last only for
    /// the lookup.
    /// </summary>
    private const string PlannerSettings =
        "SELECT set_config('plan_cache_mode', 'force_generic_plan', true), "
        + "set_config('enable_bitmapscan', 'off', true)";

    /// <summary>A scan that cannot be avoided gets a huge cost, for which PostgreSQL would compile each run.</summary>
    private const string IndexSettings =
        $"{PlannerSettings}, set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)";

    /// <summary>
    /// The ids of the server processes that have discarded their plans since <see cref="_renewedAt"/>.
    /// </summary>
    private readonly HashSet<int> _backendsWithFreshPlans = [];
    private long _renewedAt = Stopwatch.GetTimestamp();

    /// <summary>
    /// How often plans are discarded. A plan that was made for a small table scans all of it, and PostgreSQL would keep
    /// it until the table is next analysed.
    /// </summary>
    public TimeSpan PlansKeptFor { get; set; } = TimeSpan.FromSeconds(10);

    public async Task<T> RunAsync<T>(NpgsqlDataSource pool, StoreStatement statement, Func<DbDataReader, Task<T>> read)
    {
        await using var connection = await pool.OpenConnectionAsync().ConfigureAwait(false);
        if (ShouldDiscardPlans(connection.ProcessID))
        {
            await using var discard = new NpgsqlCommand("DISCARD PLANS", connection);
            await discard.ExecuteNonQueryAsync().ConfigureAwait(false);
        }

        await using var command = connection.CreateCommand();
        var settings = statement.ForcesIndex ? IndexSettings : PlannerSettings;
        (statement with { Sql = $"{settings}; {statement.Sql}" }).Fill(command);
        await command.PrepareAsync().ConfigureAwait(false); // Without a round trip if the connection has it already.
        await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
        await reader.NextResultAsync().ConfigureAwait(false);
        return await read(reader).ConfigureAwait(false);
    }

    private bool ShouldDiscardPlans(int backend)
    {
        lock (_backendsWithFreshPlans)
        {
            if (Stopwatch.GetElapsedTime(_renewedAt) >= PlansKeptFor)
            {
                _backendsWithFreshPlans.Clear();
                _renewedAt = Stopwatch.GetTimestamp();
            }

            return _backendsWithFreshPlans.Add(backend);
        }
    }
}
