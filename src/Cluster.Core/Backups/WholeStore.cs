using System.Data.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>A connection for work on all tables, which takes as long as it takes. Makes no file.</summary>
internal sealed class WholeStore : IDisposable
{
    public WholeStore(StoreAddress store, bool writes = false)
    {
        DbConnection connection = store.IsPostgres
            ? new NpgsqlConnection($"{store.ConnectionString};Pooling=false;Command Timeout=0")
            : new SqliteConnection($"{store.ConnectionString};Pooling=false;Mode={(writes ? SqliteOpenMode.ReadWrite : SqliteOpenMode.ReadOnly)}");
        connection.Open();
        (Address, Db) = (store, new StoreSession(connection, null));
    }

    public StoreAddress Address { get; }

    public StoreSession Db { get; }

    public static WholeStore OfFile(string file, bool writes = false) => new(StoreLocation.Of(new StoreOptions { Sqlite = file }), writes);

    public static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    public Task<HashSet<string>> TablesAsync() => new StoreExam(Db, Address).TablesAsync();

    public async Task<string> TextAsync(string sql, params (string Name, object? Value)[] values) => (await Db.ReadAsync(row => row.GetString(0), sql, values).ConfigureAwait(false))[0];

    public async Task<SortedDictionary<string, long>> RowsAsync()
    {
        var rows = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var table in await TablesAsync().ConfigureAwait(false)) rows[table] = await Db.CountAsync($"SELECT count(*) FROM {Address.Table(Quoted(table))}").ConfigureAwait(false);
        return rows;
    }

    /// <exception cref="BackupException">A table has not so many rows.</exception>
    public async Task ExpectAsync(IEnumerable<KeyValuePair<string, long>> rows)
    {
        var found = await RowsAsync().ConfigureAwait(false);
        foreach (var (table, count) in rows.Except(found)) throw new BackupException($"{table} has {found.GetValueOrDefault(table)} rows, and the manifest says {count}. Take another backup.");
    }

    public void Dispose() => Db.Connection.Dispose();
}
