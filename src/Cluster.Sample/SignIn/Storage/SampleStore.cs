using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The sample's own tables in the cluster's database. The node applies their migrations together with the library's.
/// </summary>
internal sealed class SampleStore(StoreAddress store)
{
    /// <summary>
    /// The migrations. Their SQL must work on both SQLite and PostgreSQL, because a backup of SQLite can be restored to
    /// PostgreSQL.
    /// </summary>
    public static readonly Migration[] Migrations =
    [
        new("sample", 1, _ => [CreateAccountTableSql, CreateFirstAdminTableSql, CreateKeyTableSql]),
        new("sample", 2, _ => SessionTable.CreateTablesSql),
        new("sample", 3, _ => [ProfileRepository.CreateTableSql, SessionTable.CreateDeviceTableSql]),
        new("sample", 4, _ => [DisplayNameSkeletons.CreateTableSql]),
        new("sample", 5, _ => ["UPDATE sample_credential SET credential = ''"]), // It has copies of password hashes.
        new("sample", 6, _ => [CreateRetiredTableSql]),
    ];

    private const string CreateAccountTableSql =
        // "skeleton" is the name's Skeleton, which lookalike names share. "password" is the password's hash, and
        // "subject" the OpenID subject.
        "CREATE TABLE IF NOT EXISTS sample_account"
        + "(name TEXT PRIMARY KEY, skeleton TEXT NOT NULL UNIQUE, password TEXT, "
        + "subject TEXT UNIQUE, is_admin INTEGER NOT NULL)";

    /// <summary>The skeletons of deleted accounts' names. A name is a user's id, so it is never given again.</summary>
    private const string CreateRetiredTableSql = "CREATE TABLE IF NOT EXISTS sample_retired(skeleton TEXT PRIMARY KEY)";

    /// <summary>This table has one row, whose code is empty once it was used.</summary>
    private const string CreateFirstAdminTableSql =
        "CREATE TABLE IF NOT EXISTS sample_first_admin(one INTEGER PRIMARY KEY, code TEXT NOT NULL)";

    /// <summary>This table holds the Data Protection keys with which all nodes encrypt cookies.</summary>
    private const string CreateKeyTableSql =
        "CREATE TABLE IF NOT EXISTS sample_key(number BIGINT PRIMARY KEY, data TEXT NOT NULL)";

    private static readonly TimeSpan OpenTimeout = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _connectionSlot = new(1);

    public StoreAddress Address => store;

    /// <summary>Runs the reads that every request needs, using the node's connection pool.</summary>
    public StoreReader Reader { get; } = new(store, connectionsMax: 2);

    /// <summary>
    /// Opens a dedicated connection. Only one can be open at a time, so the call blocks until the previous one is
    /// closed, for at most <see cref="OpenTimeout"/>.
    /// </summary>
    /// <exception cref="IOException">The database is unavailable or busy.</exception>
    public SampleConnection Open()
    {
        if (!_connectionSlot.Wait(OpenTimeout))
            throw new IOException("The database is busy.");
        try
        {
            return new SampleConnection(
                SampleConnection.Wait(store.OpenAsync(SessionKind.Writer, SqliteOpenMode.ReadWrite)),
                () => _connectionSlot.Release()
            );
        }
        catch
        {
            _connectionSlot.Release();
            throw;
        }
    }
}
