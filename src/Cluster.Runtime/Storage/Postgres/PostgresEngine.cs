using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Connects to, reads and migrates a PostgreSQL database.</summary>
internal sealed class PostgresEngine : StoreEngine
{
    /// <summary>The key of the advisory lock that migrations and restores hold.</summary>
    public const string SchemaLock = "hashtext('actorcluster tables')";

    public static readonly PostgresEngine Instance = new();

    /// <summary>
    /// A statement that waits for a table lock blocks all writers behind it, so it times out early and is retried.
    /// </summary>
    private const int LockWaitMs = 250;

    public override SqlDialect Sql => PostgresDialect.Instance;

    public override bool HasOneWriter => false;

    public static async Task CreateSchemaAsync(StoreSession db, StoreAddress store)
    {
        // Even IF NOT EXISTS requires a privilege on the whole database.
        if (!await HasSchemaAsync(db, store.Schema).ConfigureAwait(false))
            await db.RunAsync($"CREATE SCHEMA IF NOT EXISTS \"{store.Schema}\"").ConfigureAwait(false);
    }

    public static async Task<bool> HasSchemaAsync(StoreSession db, string schema)
    {
        const string CountSchemas = "SELECT count(*) FROM pg_namespace WHERE nspname = @schema";
        return await db.CountAsync(CountSchemas, ("schema", schema)).ConfigureAwait(false) > 0;
    }

    public override string? FileOf(StoreAddress store) => null;

    public override Task<StoreSession> OpenAsync(StoreAddress store, SessionKind kind, SqliteOpenMode mode) =>
        store.Postgres.OpenAsync(kind);

    public override DbConnection CreateForApplication(StoreAddress store)
    {
        store.Postgres.HasApplicationPool = true;
        return store.Postgres.FromPool(SessionKind.Application);
    }

    public override int ReadersMax(int? connectionsMax) => connectionsMax ?? int.MaxValue;

    public override async Task<T> ReadAsync<T>(
        StoreAddress store,
        StoreStatement statement,
        Func<DbDataReader, Task<T>> read
    )
    {
        var (pool, replaced) = await store.Postgres.PoolAsync().ConfigureAwait(false);
        try
        {
            var reading = statement.IsLookup
                ? store.Postgres.Lookups.RunAsync(pool, statement, read)
                : ExecuteAsync(pool.CreateCommand(), statement, read);
            return await reading.WaitAsync(replaced).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is OperationCanceledException or ObjectDisposedException)
        {
            throw new NpgsqlException("The connection to the database was abandoned.", cause);
        }
    }

    public override async Task<string> IdentityAsync(StoreSession db, StoreAddress store)
    {
        var mayReadSystemId = await db.ScalarAsync("SELECT has_function_privilege('pg_control_system()', 'EXECUTE')")
            .ConfigureAwait(false);
        var server = mayReadSystemId is true
            ? await db.ScalarAsync("SELECT CAST(system_identifier AS text) FROM pg_control_system()")
                .ConfigureAwait(false)
            : "";
        return $"{server}/{await db.ScalarAsync("SELECT current_database()").ConfigureAwait(false)}/{store.Schema}";
    }

    /// <summary>
    /// Returns the timeline from the name of the current WAL file; empty if the server does not reveal it.
    /// </summary>
    /// <exception cref="NpgsqlException">
    /// The query failed for another reason, such as the server's shutdown.
    /// </exception>
    public override async Task<string> TimelineAsync(StoreSession db)
    {
        try
        {
            var timeline = await db.ScalarAsync("SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)")
                .ConfigureAwait(false);
            return (string)timeline!;
        }
        catch (PostgresException rejection)
            when (rejection.SqlState
                    is PostgresErrorCodes.InsufficientPrivilege
                        or PostgresErrorCodes.UndefinedFunction
                        or PostgresErrorCodes.FeatureNotSupported
                        or PostgresErrorCodes.ObjectNotInPrerequisiteState
                        or PostgresErrorCodes.InternalError
            )
        {
            return "";
        }
    }

    public override async Task<T> PrepareAsync<T>(StoreAddress store, Func<StoreSession, Task<T>> prepare)
    {
        await using var db = await store.OpenAsync(SessionKind.Schema).ConfigureAwait(false);
        await PostgresRequirements.ExpectOwnSessionAsync(db, store).ConfigureAwait(false);
        return await prepare(db).ConfigureAwait(false);
    }

    public override Task LockSchemaAsync(StoreSession db) => db.RunAsync($"SELECT pg_advisory_xact_lock({SchemaLock})");

    public override async Task MigrateAsync(StoreSession db, StoreAddress store, Func<Task> apply)
    {
        await db.RunAsync($"SET LOCAL lock_timeout = {LockWaitMs}").ConfigureAwait(false);
        await CreateSchemaAsync(db, store).ConfigureAwait(false);
        await apply().ConfigureAwait(false);
        await db.RunAsync("SET LOCAL lock_timeout = 0").ConfigureAwait(false);
    }
}
