using System.Data.Common;
using ActorCluster.Storage;
using LinqToDB.Interceptors;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Persistence;

/// <summary>Configures each SQLite connection that Akka.Persistence.Sql opens to read the journal.</summary>
internal sealed class SqliteConnections : ConnectionInterceptor
{
    private const string Settings = "PRAGMA busy_timeout=5000";

    public override void ConnectionOpened(ConnectionEventData eventData, DbConnection connection) =>
        Configure(connection);

    /// <summary>
    /// Moves the work to the thread pool. The driver's calls are synchronous, and would otherwise block the journal's
    /// actor and thus all writers.
    /// </summary>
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
        Configure(connection);
        return Task.CompletedTask;
    }

    private static void Configure(DbConnection connection)
    {
        SqliteDurability.Apply((SqliteConnection)connection);
        using var command = connection.CreateCommand();
        command.CommandText = Settings;
        command.ExecuteNonQuery();
    }
}
