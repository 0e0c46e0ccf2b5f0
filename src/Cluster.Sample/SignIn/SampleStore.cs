using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Sample.SignIn;

/// <summary>The sample's own tables in the cluster's database. The node applies their migrations with its own.</summary>
internal sealed class SampleStore(StoreAddress store)
{
    /// <summary>In SQL that both databases take, since a restore copies the tables from SQLite to PostgreSQL.</summary>
    public static readonly Migration[] Migrations =
    [
        new("sample", 1, _ =>
            [
                "CREATE TABLE IF NOT EXISTS sample_account"
                    + "(name TEXT PRIMARY KEY, skeleton TEXT NOT NULL UNIQUE, password TEXT, subject TEXT UNIQUE, is_admin INTEGER NOT NULL)",
                "CREATE TABLE IF NOT EXISTS sample_first_admin(one INTEGER PRIMARY KEY, code TEXT NOT NULL)", // One row; its code is empty once it was used.
                "CREATE TABLE IF NOT EXISTS sample_key(number BIGINT PRIMARY KEY, data TEXT NOT NULL)",
            ]
        ),
        new("sample", 2, _ => SessionTable.Statements),
        new("sample", 3, _ => [AccountBook.Table, SessionTable.Devices]),
        new("sample", 4, _ => [NameLooks.Table]),
    ];

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _turn = new(1);

    public StoreAddress Address => store;

    /// <summary>For reads that every request needs; through the node's pool.</summary>
    public StoreReader Reader { get; } = new(store, connectionsMax: 2);

    /// <summary>A connection of its own, one at a time. It blocks, as ASP.NET Core's store of cookie keys must.</summary>
    /// <exception cref="IOException">The database does not answer.</exception>
    public SampleSession Open()
    {
        if (!_turn.Wait(Patience))
            throw new IOException("The database is busy.");
        try
        {
            return new SampleSession(
                SampleSession.Wait(store.OpenAsync(SessionKind.Writer, SqliteOpenMode.ReadWrite)),
                () => _turn.Release()
            );
        }
        catch
        {
            _turn.Release();
            throw;
        }
    }
}
