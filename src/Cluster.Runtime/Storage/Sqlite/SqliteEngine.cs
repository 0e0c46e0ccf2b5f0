using System.Data;
using System.Data.Common;
using ActorCluster.Common;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>Connects to, reads and migrates a SQLite database.</summary>
internal sealed class SqliteEngine : StoreEngine
{
    public static readonly SqliteEngine Instance = new();

    /// <summary>Deleted user data must not remain in the file's free space.</summary>
    private const string SecureDelete = "PRAGMA secure_delete = ON";

    public override SqlDialect Sql => SqliteDialect.Instance;

    public override bool HasOneWriter => true;

    public static string PathOf(StoreAddress store) =>
        new SqliteConnectionStringBuilder(store.ConnectionString).DataSource;

    public override string FileOf(StoreAddress store) => PathOf(store);

    public override async Task<StoreSession> OpenAsync(StoreAddress store, SessionKind kind, SqliteOpenMode mode)
    {
        var builder = new SqliteConnectionStringBuilder(store.ConnectionString) { Pooling = false, Mode = mode };
        // The driver's timeout is a second shorter, because SQLite's own wait for a busy file is added to it.
        var db = new SqliteSession(
            new SqliteConnection(builder.ConnectionString),
            null,
            Math.Max(0, kind.StatementSeconds - 1)
        );
        try
        {
            db.Connection.Open();
            SqliteDurability.Apply((SqliteConnection)db.Connection);
            await db.RunAsync($"PRAGMA busy_timeout = {(kind.StatementSeconds > 0 ? 1_000 : 5_000)}")
                .ConfigureAwait(false);
            await db.RunAsync(SecureDelete).ConfigureAwait(false);
            return db;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public override DbConnection CreateForApplication(StoreAddress store)
    {
        var connection = new SqliteConnection(store.ConnectionString);
        connection.StateChange += (_, change) =>
        {
            if (change.CurrentState != ConnectionState.Open)
                return;
            SqliteDurability.Apply(connection);
            using var command = new SqliteCommand(SecureDelete, connection);
            command.ExecuteNonQuery();
        };
        return connection;
    }

    public override int ReadersMax(int? connectionsMax) => 2; // The driver blocks a thread for each running query.

    public override Task<T> ReadAsync<T>(
        StoreAddress store,
        StoreStatement statement,
        Func<DbDataReader, Task<T>> read
    ) =>
        Task.Run(async () =>
        {
            if (statement.IsLookup)
                return await store.SqliteLookups.RunAsync(statement, read).ConfigureAwait(false);
            await using var connection = new SqliteConnection(store.ConnectionString);
            connection.Open();
            SqliteDurability.Apply(connection);
            return await ExecuteAsync(connection.CreateCommand(), statement, read).ConfigureAwait(false);
        });

    public override Task<string> IdentityAsync(StoreSession db, StoreAddress store) =>
        Task.FromResult(StoreLocation.RealPathOf(PathOf(store)));

    public override Task<string> TimelineAsync(StoreSession db) => Task.FromResult("");

    public override async Task<T> PrepareAsync<T>(StoreAddress store, Func<StoreSession, Task<T>> prepare)
    {
        var path = PathOf(store);
        PrivateFolder.Create(Path.GetDirectoryName(path)!);
        await using var db = await store.OpenAsync(SessionKind.Writer).ConfigureAwait(false);

        // The write-ahead log takes the mode of a new file. An existing one keeps what its operator has chosen.
        if (!OperatingSystem.IsWindows() && new FileInfo(path).Length == 0)
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        await db.RunAsync("PRAGMA journal_mode = WAL; PRAGMA cache_size = -65536").ConfigureAwait(false);
        return await prepare(db).ConfigureAwait(false);
    }

    public override async Task<bool> TryEmptyLogAsync(StoreAddress store)
    {
        await using var connection = new StoreConnection(store);
        var isBlocked = await connection
            .WriteAsync(db => Task.Run(() => db.CountAsync("PRAGMA wal_checkpoint(TRUNCATE)")))
            .ConfigureAwait(false);
        return isBlocked == 0;
    }

    /// <summary>Does nothing, because the transaction already holds the write lock.</summary>
    public override Task LockSchemaAsync(StoreSession db) => Task.CompletedTask;

    public override Task MigrateAsync(StoreSession db, StoreAddress store, Func<Task> apply) => apply();
}
