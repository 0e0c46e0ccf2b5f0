using System.Data.Common;
using System.Text.RegularExpressions;
using ActorCluster.Hosting;
using Npgsql;

namespace Cell;

/// <summary>
/// A move takes the old cell through these stages in order. The new cell goes from the last to the first.
/// </summary>
internal enum Stage
{
    Home,

    /// <summary>Users chat while the rooms are copied.</summary>
    Copying,

    /// <summary>Users wait, while feed handlers and jobs finish what users have caused.</summary>
    Draining,

    /// <summary>
    /// Server code waits too, and the rest is copied. A failure still leads back to <see cref="Home"/>.
    /// </summary>
    Frozen,

    /// <summary>The copy is complete, and the new cell may have opened it. There is no way back.</summary>
    Switching,

    Deleting,

    /// <summary>Another cell is filling this one's copy.</summary>
    Arriving,
}

/// <summary>A tenant of this cell.</summary>
/// <param name="Name">The tenant.</param>
/// <param name="Stage">Whether it is here, or how far it has moved.</param>
/// <param name="Target">The cell that it is leaving for; otherwise empty.</param>
/// <param name="Move">The time at which its last move began. It fences off the steps of earlier attempts.</param>
/// <param name="LeavesBehind">Whether the operator has accepted for this move that not all of its data moves.</param>
internal sealed record Tenant(string Name, Stage Stage, string Target = "", long Move = 0, bool LeavesBehind = false)
{
    public bool IsServed => Stage is Stage.Home or Stage.Copying;

    public bool IsLeaving => Stage is not (Stage.Home or Stage.Arriving);
}

/// <summary>A request was rejected. The message is for the operator.</summary>
internal sealed class RefusedException(string message) : Exception(message);

/// <summary>The table of this cell's tenants. These tables are the only record of where a tenant is.</summary>
internal sealed partial class Tenants(ClusterDatabase database)
{
    /// <summary>A lock keeps a connection for a whole move, so locks must leave some of the pool to the gate.</summary>
    public const int PoolSize = LocksMax + 10;

    private const int LocksMax = 20;

    /// <summary>It is in the cluster's schema, so that backups include it.</summary>
    private const string Table = "cell_tenant";

    private readonly SemaphoreSlim _locks = new(LocksMax);
    private volatile bool _exists;

    public static bool IsName(string name) => Name().IsMatch(name);

    public Task<List<Tenant>> AllAsync() => RunAsync($"SELECT * FROM {Table} ORDER BY name");

    public async Task<Tenant?> FindAsync(string name) =>
        (await RunAsync($"SELECT * FROM {Table} WHERE name = $1", name)).SingleOrDefault();

    /// <summary>
    /// Replaces a row, adds one or removes one, unless another step has changed it since it was read.
    /// </summary>
    public async Task ChangeAsync(Tenant? from, Tenant? to)
    {
        const string IsSame = "name = $1 AND stage = $2 AND target = $3 AND move = $4 AND leaves_behind = $5";
        var sql = (from, to) switch
        {
            (null, _) => $"INSERT INTO {Table} VALUES($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
            (_, null) => $"DELETE FROM {Table} WHERE {IsSame}",
            _ =>
                $"UPDATE {Table} SET (name, stage, target, move, leaves_behind) = ($6, $7, $8, $9, $10) WHERE {IsSame}",
        };
        if (await RunAsync($"{sql} RETURNING *", [.. ValuesOf(from), .. ValuesOf(to)]) is [])
            throw new RefusedException($"Something else has changed {(from ?? to)!.Name} meanwhile. Try again.");

        static object[] ValuesOf(Tenant? row) =>
            row is null ? [] : [row.Name, $"{row.Stage}", row.Target, row.Move, row.LeavesBehind];
    }

    /// <summary>Returns a tenant's lock; null if it is taken. It also ends with this node's process.</summary>
    public async Task<IAsyncDisposable?> TryLockAsync(string name)
    {
        var connection = database.CreateConnection();
        if (!await _locks.WaitAsync(TimeSpan.FromSeconds(10)))
            throw new RefusedException("Too many tenants are moving. Try again later.");
        var held = new Held(connection, _locks);
        var isLocked = false;
        try
        {
            // Unlike a session's lock, a transaction's ends as soon as its connection returns to the pool.
            await connection.OpenAsync();
            await connection.BeginTransactionAsync();
            await using var command = Command(
                connection,
                """
                SELECT pg_try_advisory_xact_lock(87, hashtext($1)),
                    set_config('idle_in_transaction_session_timeout', '0', true)
                """,
                name
            );
            isLocked = await command.ExecuteScalarAsync() is true;
            return isLocked ? held : null;
        }
        finally
        {
            if (!isLocked)
                await held.DisposeAsync();
        }
    }

    private static DbCommand Command(DbConnection connection, string sql, params object[] values)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        command.CommandTimeout = 3;
        foreach (var value in values)
            command.Parameters.Add(new NpgsqlParameter { Value = value });
        return command;
    }

    private async Task<List<Tenant>> RunAsync(string sql, params object[] values)
    {
        await using var connection = database.CreateConnection();
        await connection.OpenAsync();
        if (!_exists)
            await CreateAsync(connection);
        await using var command = Command(connection, sql, values);
        await using var reader = await command.ExecuteReaderAsync();
        List<Tenant> rows = [];
        while (await reader.ReadAsync())
            rows.Add(
                new(
                    reader.GetString(0),
                    Enum.Parse<Stage>(reader.GetString(1)),
                    reader.GetString(2),
                    reader.GetInt64(3),
                    reader.GetBoolean(4)
                )
            );
        return rows;
    }

    private async Task CreateAsync(DbConnection connection)
    {
        await using var command = Command(
            connection,
            $"""
            SELECT pg_advisory_xact_lock(87);
            CREATE TABLE IF NOT EXISTS {Table}(
                name TEXT PRIMARY KEY, stage TEXT NOT NULL, target TEXT NOT NULL, move BIGINT NOT NULL,
                leaves_behind BOOLEAN NOT NULL DEFAULT FALSE)
            """
        );
        await command.ExecuteNonQueryAsync();
        _exists = true;
    }

    /// <summary>A name is a part of URLs, and with its dot of ids that have at most 64 characters.</summary>
    [GeneratedRegex(@"^[A-Za-z0-9_-]{1,40}\z")]
    private static partial Regex Name();

    private sealed class Held(DbConnection connection, SemaphoreSlim locks) : IAsyncDisposable
    {
        public ValueTask DisposeAsync()
        {
            locks.Release();
            return connection.DisposeAsync();
        }
    }
}
