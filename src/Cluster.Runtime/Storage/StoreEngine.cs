using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>
/// Connects to, reads and migrates one kind of database. An engine has no state; <see cref="StoreAddress.Engine"/>
/// selects it.
/// </summary>
internal abstract class StoreEngine
{
    public abstract SqlDialect Sql { get; }

    /// <summary>
    /// Whether only one transaction writes at a time, so that rows become visible in the order of their auto-generated
    /// keys.
    /// </summary>
    public abstract bool HasOneWriter { get; }

    /// <summary>The file that holds the database; null for a server.</summary>
    public abstract string? FileOf(StoreAddress store);

    /// <inheritdoc cref="StoreAddress.OpenAsync" />
    public abstract Task<StoreSession> OpenAsync(StoreAddress store, SessionKind kind, SqliteOpenMode mode);

    /// <summary>Returns an unopened, pooled connection for the application's own tables.</summary>
    public abstract DbConnection CreateForApplication(StoreAddress store);

    /// <summary>How many statements of one <see cref="StoreReader"/> run at a time.</summary>
    /// <param name="connectionsMax">The reader's share of a connection pool; null for all of it.</param>
    public abstract int ReadersMax(int? connectionsMax);

    /// <summary>Runs a query on a pooled connection.</summary>
    public abstract Task<T> ReadAsync<T>(
        StoreAddress store,
        StoreStatement statement,
        Func<DbDataReader, Task<T>> read
    );

    /// <summary>
    /// Returns a text that identifies the database: the real path of a SQLite file, or PostgreSQL's system identifier,
    /// database and schema. It does not depend on the host name or symbolic link by which a node reaches the database.
    /// </summary>
    public abstract Task<string> IdentityAsync(StoreSession db, StoreAddress store);

    /// <summary>
    /// Returns the database's timeline, a value that changes when a standby is promoted; empty if the database does not
    /// report one.
    /// </summary>
    public abstract Task<string> TimelineAsync(StoreSession db);

    /// <summary>
    /// Opens a session for migrations and runs <paramref name="prepare"/> on it. Before that, it creates a SQLite file
    /// if necessary, or checks that PostgreSQL is not behind a proxy that pools transactions.
    /// </summary>
    public abstract Task<T> PrepareAsync<T>(StoreAddress store, Func<StoreSession, Task<T>> prepare);

    /// <summary>
    /// Empties the write-ahead log, which holds deleted data, if a client of this database can do so. Returns false if
    /// a reader still needs the log. Writers wait meanwhile, for a second at most.
    /// </summary>
    public virtual Task<bool> TryEmptyLogAsync(StoreAddress store) => Task.FromResult(true);

    /// <summary>
    /// In a transaction, waits until no other node migrates the database and no restore runs. It locks no table.
    /// </summary>
    public abstract Task LockSchemaAsync(StoreSession db);

    /// <summary>Applies migrations, after creating the schema if the database needs one.</summary>
    public abstract Task MigrateAsync(StoreSession db, StoreAddress store, Func<Task> apply);

    protected static async Task<T> ExecuteAsync<T>(
        DbCommand command,
        StoreStatement statement,
        Func<DbDataReader, Task<T>> read
    )
    {
        await using (command)
        {
            statement.Fill(command);
            await using var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
            return await read(reader).ConfigureAwait(false);
        }
    }
}
