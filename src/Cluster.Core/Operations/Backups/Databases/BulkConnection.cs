using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Backups;

/// <summary>
/// A database connection for long-running work on all tables, such as a backup or restore. It has no timeout, and never
/// creates a missing SQLite file.
/// </summary>
internal sealed class BulkConnection : IDisposable
{
    private BulkConnection(StoreAddress store, StoreSession db)
    {
        Address = store;
        Db = db;
    }

    public StoreAddress Address { get; }

    public StoreSession Db { get; }

    public static async Task<BulkConnection> OpenAsync(StoreAddress store, bool writes = false) =>
        new(
            store,
            await store
                .OpenAsync(SessionKind.Bulk, writes ? SqliteOpenMode.ReadWrite : SqliteOpenMode.ReadOnly)
                .ConfigureAwait(false)
        );

    public static Task<BulkConnection> OpenFileAsync(string file, bool writes = false) =>
        OpenAsync(StoreLocation.ForSqliteFile(file), writes);

    public Task<HashSet<string>> TablesAsync() => Migrations.TablesAsync(Db, Address);

    /// <summary>Returns the first column of a query's first row.</summary>
    public async Task<string> ReadTextAsync(string sql, params (string Name, object? Value)[] values) =>
        (await Db.ReadAsync(row => row.GetString(0), sql, values).ConfigureAwait(false))[0];

    /// <summary>Counts the rows of each table that can be read without the application.</summary>
    public async Task<SortedDictionary<string, long>> CountRowsAsync()
    {
        var rows = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var table in await TablesAsync().ConfigureAwait(false))
        {
            try
            {
                rows[table] = await Db.CountAsync($"SELECT count(*) FROM {Address.Table(ClusterTables.Quoted(table))}")
                    .ConfigureAwait(false);
            }
            catch (SqliteException cause) when (SqliteCustomTables.IsUnreadable(table, cause))
            {
                // The hash of the backup's file still covers the table.
            }
        }

        return rows;
    }

    /// <summary>Checks that the tables have the given numbers of rows.</summary>
    /// <exception cref="BackupException">A table has a different number of rows.</exception>
    public async Task VerifyRowCountsAsync(IEnumerable<KeyValuePair<string, long>> rows)
    {
        var found = await CountRowsAsync().ConfigureAwait(false);
        foreach (var (table, count) in rows.Except(found))
            throw new BackupException(
                $"{table} has {found.GetValueOrDefault(table)} rows, but the manifest says {count}. "
                    + "Use or make another backup."
            );
    }

    public void Dispose() => Db.Connection.Dispose();
}
