using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>The one database that a cluster needs.</summary>
/// <param name="IsPostgres">PostgreSQL, for nodes on several machines; else SQLite, for those of one.</param>
/// <param name="ConnectionString">For Npgsql or Microsoft.Data.Sqlite, with all that the driver needs to find the database; no schema.</param>
/// <param name="Schema">PostgreSQL: the schema of the cluster's tables. SQLite: empty.</param>
internal sealed record StoreAddress(bool IsPostgres, string ConnectionString, string Schema)
{
    /// <summary>Awaited before each use. By it the test kit takes the store from one node of a process: it throws then, or lets the node wait.</summary>
    public Func<Task> Reach { get; init; } = static () => Task.CompletedTask;

    /// <summary>The connections of whoever has this address: each node has its own. For PostgreSQL only.</summary>
    public PostgresConnections Postgres { get; } = new(ConnectionString, Schema);

    public StoreHealth Health { get; } = new();

    public SqlDialect Sql => IsPostgres ? PostgresDialect.Instance : SqliteDialect.Instance;

    /// <summary>A table's name as SQL takes it.</summary>
    public string Table(string name) => Sql.Table(Schema, name);

    /// <summary>Opens a session of one's own. The caller disposes it.</summary>
    public async Task<StoreSession> OpenAsync(SessionKind kind, SqliteOpenMode mode = SqliteOpenMode.ReadWriteCreate)
    {
        if (IsPostgres) return await Postgres.OpenAsync(kind).ConfigureAwait(false);
        var text = new SqliteConnectionStringBuilder(ConnectionString) { Pooling = false, Mode = mode };
        // SQLite's own wait for a busy file comes on top of the driver's.
        var db = new StoreSession(new SqliteConnection(text.ConnectionString), null, Math.Max(0, kind.StatementSeconds - 1));
        try
        {
            db.Connection.Open();
            SqliteDurability.Apply((SqliteConnection)db.Connection);
            await db.RunAsync($"PRAGMA busy_timeout = {(kind.StatementSeconds > 0 ? 1_000 : 5_000)}").ConfigureAwait(false);
            // What users had stored must not stay in the file's free space.
            await db.RunAsync("PRAGMA secure_delete = ON").ConfigureAwait(false);
            return db;
        }
        catch
        {
            await db.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Never the connection string, which may hold a password.</summary>
    public override string ToString() => IsPostgres ? $"PostgreSQL, schema {Schema}" : "SQLite";
}
