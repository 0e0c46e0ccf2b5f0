using ActorCluster.Storage;

namespace ActorCluster.Tests.Shared;

internal static class PostgresStores
{
    /// <summary>
    /// A schema of the server as a cluster's store, made if missing; <paramref name="more"/> is put behind the
    /// connection string and wins.
    /// </summary>
    public static StoreAddress Store(this PostgresServer server, string schema, string? more = null)
    {
        server.Execute($"CREATE SCHEMA IF NOT EXISTS \"{schema}\"");
        return new StoreAddress(true, $"{server.ConnectionString};{more}", schema);
    }
}
