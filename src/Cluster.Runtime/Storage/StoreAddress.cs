using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>
/// The cluster's database as one node accesses it: its location, SQL dialect, connections and health. In type names,
/// "store" means this database.
/// </summary>
/// <param name="IsPostgres">
/// True for PostgreSQL, which serves nodes on several machines; false for SQLite, which serves the nodes of one
/// machine.
/// </param>
/// <param name="ConnectionString">The connection string for Npgsql or Microsoft.Data.Sqlite.</param>
/// <param name="Schema">The PostgreSQL schema of the cluster's tables; empty on SQLite.</param>
internal sealed record StoreAddress(bool IsPostgres, string ConnectionString, string Schema)
{
    /// <summary>
    /// A fault injection hook that is awaited before each use of the database. The test kit makes it throw or wait, to
    /// simulate an outage for one node of a process.
    /// </summary>
    public Func<Task> BeforeAccess { get; init; } = static () => Task.CompletedTask;

    /// <summary>The PostgreSQL connections of this instance; each node has its own. Unused on SQLite.</summary>
    public PostgresConnections Postgres { get; } = new(ConnectionString, Schema);

    /// <summary>The prepared SQLite queries of this instance. Unused on PostgreSQL.</summary>
    public SqliteLookups SqliteLookups { get; } = new(ConnectionString);

    public StoreHealth Health { get; } = new();

    public StoreEngine Engine => IsPostgres ? PostgresEngine.Instance : SqliteEngine.Instance;

    public SqlDialect Sql => Engine.Sql;

    /// <summary>The file that holds the database; null for a server.</summary>
    public string? File => Engine.FileOf(this);

    /// <summary>Returns a table's name, qualified and quoted for use in SQL.</summary>
    public string Table(string name) => Sql.Table(Schema, name);

    /// <summary>Opens a dedicated session, which the caller must dispose.</summary>
    public Task<StoreSession> OpenAsync(SessionKind kind, SqliteOpenMode mode = SqliteOpenMode.ReadWriteCreate) =>
        Engine.OpenAsync(this, kind, mode);

    /// <summary>
    /// Names the kind of database. It leaves out the connection string, which may contain a password.
    /// </summary>
    public override string ToString() => IsPostgres ? $"PostgreSQL, schema {Schema}" : "SQLite";
}
