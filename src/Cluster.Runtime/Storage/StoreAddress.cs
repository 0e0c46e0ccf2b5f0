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

    public StoreEngine Engine => IsPostgres ? PostgresEngine.Instance : SqliteEngine.Instance;

    public SqlDialect Sql => Engine.Sql;

    /// <summary>The file that holds the database; null for a server.</summary>
    public string? File => Engine.FileOf(this);

    /// <summary>A table's name as SQL takes it.</summary>
    public string Table(string name) => Sql.Table(Schema, name);

    /// <summary>Opens a session of one's own. The caller disposes it.</summary>
    public Task<StoreSession> OpenAsync(SessionKind kind, SqliteOpenMode mode = SqliteOpenMode.ReadWriteCreate) =>
        Engine.OpenAsync(this, kind, mode);

    /// <summary>Never the connection string, which may hold a password.</summary>
    public override string ToString() => IsPostgres ? $"PostgreSQL, schema {Schema}" : "SQLite";
}
