using ActorCluster.Storage;
using LinqToDB;
using LinqToDB.DataProvider.PostgreSQL;

namespace ActorCluster.Persistence;

/// <summary>The settings of Akka.Persistence.Sql that depend on the database.</summary>
/// <param name="Provider">The name of LinqToDB's provider.</param>
/// <param name="SchemaSetting">The HOCON line that names the schema; empty if there is none.</param>
/// <param name="ReadIsolation">The value of <c>read-isolation-level</c>.</param>
/// <param name="Connections">Creates the options with which the plugins connect.</param>
internal sealed record PluginDatabase(
    string Provider,
    string SchemaSetting,
    string ReadIsolation,
    Func<DataOptions> Connections
)
{
    public static PluginDatabase Of(StoreAddress store) => store.IsPostgres ? Postgres(store) : Sqlite(store);

    private static PluginDatabase Postgres(StoreAddress store)
    {
        var schema = store
            .Schema.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        return new(ProviderName.PostgreSQL15, $"schema-name = \"{schema}\"", "unspecified", () =>
            new DataOptions()
                .UseProvider(ProviderName.PostgreSQL15)
                .UseConnectionFactory(PostgreSQLTools.GetDataProvider(PostgreSQLVersion.v15), _ =>
                    store.Postgres.FromPool()
                )
        );
    }

    private static PluginDatabase Sqlite(StoreAddress store) =>
        new(
            ProviderName.SQLiteMS,
            "",
            "read-uncommitted", // With any other level, a read would take the write lock.
            () =>
                new DataOptions()
                    .UseConnectionString(ProviderName.SQLiteMS, store.ConnectionString)
                    .UseInterceptor(new SqliteConnections())
        );
}
