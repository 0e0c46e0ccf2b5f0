using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.UserData;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Tests.Storage;

/// <summary>
/// A store with the tables of journal and rooms: a file of its own, removed with it, or a schema of a server.
/// </summary>
internal sealed class TestStore : IDisposable
{
    private readonly DirectoryInfo? _folder;

    public TestStore()
    {
        _folder = Directory.CreateTempSubdirectory("actorcluster-store-");
        Address = new StoreAddress(false, $"Data Source={Path.Combine(_folder.FullName, "store.db")}", "");
        Execute("PRAGMA journal_mode=WAL");
        Prepare();
    }

    public TestStore(StoreAddress address)
    {
        Address = address;
        Prepare();
    }

    public StoreAddress Address { get; }

    public string File => Path.Combine(_folder!.FullName, "store.db");

    /// <summary>The setting that names the file. HOCON would take the backslashes of Windows for escapes.</summary>
    public string Hocon => $"store.sqlite = \"{File.Replace('\\', '/')}\"";

    /// <summary>Whoever has this file's lock holds up the nodes' writes to an SQLite store.</summary>
    public string Turnstile => Path.Combine(_folder!.FullName, "store.db.turnstile");

    public DbConnection Open()
    {
        DbConnection connection = Address.IsPostgres
            ? new NpgsqlConnection(Address.ConnectionString)
            : new SqliteConnection(Address.ConnectionString);
        connection.Open();
        return connection;
    }

    /// <summary>Runs a statement and returns its first value.</summary>
    public object? Execute(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    public void Dispose()
    {
        if (_folder is null)
            return;
        Address.SqliteLookups.Release();
        using (var connection = new SqliteConnection(Address.ConnectionString))
            SqliteConnection.ClearPool(connection);
        _folder.Remove();
    }

    private void Prepare()
    {
        foreach (
            var statement in (string[])
                [
                    .. JournalSchema.Statements(Address),
                    .. RoomSchema.Statements(Address),
                    .. RoomSchema.ForApplications(Address),
                    .. new MentionTables(Address).Statements,
                    .. new UncountedTable(Address).Statements,
                    .. new StreamEnds(Address).Statements,
                    .. RoomStarts.Statements(Address),
                    .. NotifyChoices.Statements(Address),
                    .. NotifyCommands.Statements(Address),
                    .. DirectoryNames.Statements(Address),
                    .. RoomSchema.ForConversations(Address),
                    .. RoomSchema.ForBlockers(Address),
                    .. DisplayNames.IndexStatements(Address),
                    .. UserIdSourceTable.Statements(Address),
                    .. FileTables.Statements(Address),
                    .. FileTables.StatementsForStores(Address),
                    .. FileTables.StatementsForHashes(Address),
                    .. FileTables.StatementsForGivenUp(Address),
                    .. PresenceStore.Statements(Address),
                    .. SearchFeature
                        .Tables.Concat(UserDataFeature.Tables)
                        .SelectMany(migration => migration.Statements(Address)),
                ]
        )
            Execute(statement);
    }
}
