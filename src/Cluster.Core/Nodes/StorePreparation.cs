using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Operating;
using ActorCluster.Persistence;
using ActorCluster.Persistence.Former;
using ActorCluster.Placement;
using ActorCluster.Presence;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Nodes;

/// <summary>Makes all tables before anything else looks at the store, one node at a time: of twelve that start at once on an empty database, eleven would fail.</summary>
internal static class StorePreparation
{
    public const string InRecovery = "The database takes no writes: it is a standby, or in recovery. Promote it, or name the primary too (Host=db1,db2).";

    public const string TablesLock = "hashtext('actorcluster tables')";

    /// <summary>A table that is there while a restore is not done.</summary>
    public const string HalfRestored = "ac_restoring";

    private const int Busy = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <param name="store">Where.</param>
    /// <param name="former">What the former engine left there.</param>
    /// <param name="waits">Told why, while the store does not answer.</param>
    /// <param name="known">What the node has used before; null: it does not matter.</param>
    /// <param name="cancel">The node is to stop.</param>
    /// <exception cref="ClusterStartException">The store is there, and cannot be used.</exception>
    public static Task RunAsync(StoreAddress store, TakeOver former, Action<string> waits, KnownStore? known = null, CancellationToken cancel = default) =>
        RepeatAsync(store, () => PrepareAsync(store, former, known), waits, cancel);

    /// <summary>Makes some tables only, for an actor system that is no node.</summary>
    /// <exception cref="ClusterStartException">The store is there, and cannot be used.</exception>
    public static Task RunAsync(StoreAddress store, IReadOnlyList<string> statements, Action<string> waits, CancellationToken cancel = default) => RepeatAsync(store, async () =>
    {
        await using var connection = await OpenAsync(store).ConfigureAwait(false);
        await using var transaction = await connection.BeginTransactionAsync().ConfigureAwait(false);
        await MakeAsync(new StoreSession(connection, transaction), store, statements).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return null;
    }, waits, cancel);

    /// <summary>All tables of a node.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
    [
        .. NodeSchema.Statements(store), .. JournalSchema.Statements(store), .. RoomSchema.Statements(store), .. FileStore.Statements(store), .. PresenceStore.Statements(store),
        .. PlacementSchema.Statements(store), .. FindingTable.Statements(store), .. KnownStore.Statements(store), .. TakeOver.Statements(store),
        .. JobSchema.Statements(store), AuditTable.Statement(store),
    ];

    public static async Task MakeSchemaAsync(StoreSession db, StoreAddress store)
    {
        // Even IF NOT EXISTS takes a right to the whole database.
        if (await db.CountAsync("SELECT count(*) FROM pg_namespace WHERE nspname = @schema", ("schema", store.Schema)).ConfigureAwait(false) == 0)
            await db.RunAsync($"CREATE SCHEMA IF NOT EXISTS \"{store.Schema}\"").ConfigureAwait(false);
    }

    private static async Task RepeatAsync(StoreAddress store, Func<Task<string?>> prepare, Action<string> waits, CancellationToken cancel)
    {
        while (true)
        {
            try
            {
                if (await Task.Run(prepare).ConfigureAwait(false) is not { } reason) return; // On a thread that SQLite's driver may block.
                waits(reason);
            }
            catch (Exception cause) when (cause is DbException or IOException or UnauthorizedAccessException or TimeoutException or System.Net.Sockets.SocketException)
            {
                if (Refusal(store, cause) is { } refusal) throw new ClusterStartException(refusal, cause);
                waits(cause is SqliteException { SqliteErrorCode: Busy }
                    ? $"another process holds {PathOf(store)}; a node that takes over a former store may need a minute"
                    : cause is PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } ? $"{StoreLocation.Describe(store)}: {InRecovery}"
                    : $"{StoreLocation.Describe(store)} does not answer: {cause.Message}");
            }
            await Task.Delay(Pause, cancel).ConfigureAwait(false);
        }
    }

    /// <returns>Null when done; else what has to pass first.</returns>
    private static async Task<string?> PrepareAsync(StoreAddress store, TakeOver former, KnownStore? known)
    {
        await using var connection = await OpenAsync(store).ConfigureAwait(false);
        await using var transaction = await connection.BeginTransactionAsync().ConfigureAwait(false);
        var db = new StoreSession(connection, transaction);
        await MakeAsync(db, store, Statements(store)).ConfigureAwait(false);
        if (store.IsPostgres && await db.CountAsync("SELECT count(to_regclass(@table))", ("table", store.Table(HalfRestored))).ConfigureAwait(false) > 0)
            throw new ClusterStartException($"A restore into {StoreLocation.Describe(store)} has not come to its end. Drop that schema, and restore again.");
        if (await db.CountAsync($"SELECT schema_version FROM {store.Table("ac_cluster")}").ConfigureAwait(false) is var version and > NodeSchema.Version)
            throw new ClusterStartException($"{StoreLocation.Describe(store)} has schema version {version}; this build knows up to {NodeSchema.Version}. Start the newer release that wrote it, or name another store.");
        var id = (await db.ReadAsync(row => row.GetString(0), $"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false))[0];
        known?.Check(id);
        if (await former.RunAsync(db).ConfigureAwait(false) is { } reason) return reason;
        await transaction.CommitAsync().ConfigureAwait(false);
        known?.Note(id);
        await former.CommittedAsync(connection).ConfigureAwait(false);
        return null;
    }

    private static async Task MakeAsync(StoreSession db, StoreAddress store, IReadOnlyList<string> statements)
    {
        if (store.IsPostgres)
        {
            // A node that is frozen meanwhile holds up the others for a minute at most.
            await db.RunAsync("SET LOCAL lock_timeout = 0; SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 60000").ConfigureAwait(false);
            await db.RunAsync($"SELECT pg_advisory_xact_lock({TablesLock})").ConfigureAwait(false);
            await MakeSchemaAsync(db, store).ConfigureAwait(false);
        }
        foreach (var statement in statements) await db.RunAsync(statement).ConfigureAwait(false);
    }

    private static async Task<DbConnection> OpenAsync(StoreAddress store)
    {
        await store.Reach().ConfigureAwait(false);
        DbConnection connection = store.IsPostgres
            ? new NpgsqlConnection(PostgresMeetingPlace.Lasting(store.ConnectionString))
            : new SqliteConnection(new SqliteConnectionStringBuilder(store.ConnectionString) { Pooling = false }.ConnectionString);
        try
        {
            if (!store.IsPostgres) Directory.CreateDirectory(Path.GetDirectoryName(PathOf(store))!);
            await connection.OpenAsync().ConfigureAwait(false);
            if (store.IsPostgres) return connection;
            await using var set = connection.CreateCommand();
            set.CommandText = "PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA cache_size = -65536";
            await set.ExecuteNonQueryAsync().ConfigureAwait(false);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>In words that mend it; null for what passes by itself.</summary>
    private static string? Refusal(StoreAddress store, Exception cause)
    {
        var place = StoreLocation.Describe(store);
        return cause switch
        {
            SqliteException { SqliteErrorCode: 11 } => $"{PathOf(store)} is damaged: {cause.Message.TrimEnd('.')}. Restore a backup.",
            SqliteException { SqliteErrorCode: 26 } => $"{PathOf(store)} is not an SQLite database. Move that file away, or name another one.",
            SqliteException { SqliteErrorCode: 8 or 14 or 23 } or UnauthorizedAccessException => $"{PathOf(store)} cannot be opened for writing: {cause.Message.TrimEnd('.')}. Give this process write access to the file and its folder, or name another one.",
            IOException when !store.IsPostgres && !IsFull(cause) => $"{PathOf(store)} cannot be made: {cause.Message.TrimEnd('.')}. Name another file in Cluster:Store:Sqlite.",
            PostgresException { SqlState: "28P01" or "28000" } => $"{place} does not let this node in: {((PostgresException)cause).MessageText}. Correct Username and Password in Cluster:Store:Postgres.",
            PostgresException { SqlState: "3D000" } => $"{place}: {((PostgresException)cause).MessageText}. Make it, or name another one in Cluster:Store:Postgres.",
            PostgresException { SqlState: "42501" } => $"{place}: {((PostgresException)cause).MessageText}. Let the user of Cluster:Store:Postgres make and write tables there: CREATE SCHEMA IF NOT EXISTS {store.Schema}; GRANT CREATE, USAGE ON SCHEMA {store.Schema} TO ...",
            _ => null,
        };
    }

    private static bool IsFull(Exception cause) => cause.HResult is 28 or unchecked((int)0x80070070);

    private static string PathOf(StoreAddress store) => new SqliteConnectionStringBuilder(store.ConnectionString).DataSource;
}
