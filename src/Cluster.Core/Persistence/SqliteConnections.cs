using System.Data.Common;
using ActorCluster.Storage;
using LinqToDB.Interceptors;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Persistence;

/// <summary>Sets up each connection by which the journal reads SQLite.</summary>
internal sealed class SqliteConnections : ConnectionInterceptor
{
    private const string Settings = "PRAGMA busy_timeout=5000";

    public override void ConnectionOpened(ConnectionEventData eventData, DbConnection connection) => Set(connection);

    /// <summary>The driver's calls are synchronous: without this they would hold up the journal's actor, and all who write.</summary>
    public override async Task ConnectionOpeningAsync(
        ConnectionEventData eventData,
        DbConnection connection,
        CancellationToken cancellationToken
    ) => await Task.Yield();

    public override Task ConnectionOpenedAsync(
        ConnectionEventData eventData,
        DbConnection connection,
        CancellationToken cancellationToken
    )
    {
        Set(connection);
        return Task.CompletedTask;
    }

    private static void Set(DbConnection connection)
    {
        SqliteDurability.Apply((SqliteConnection)connection);
        using var command = connection.CreateCommand();
        command.CommandText = Settings;
        command.ExecuteNonQuery();
    }
}
