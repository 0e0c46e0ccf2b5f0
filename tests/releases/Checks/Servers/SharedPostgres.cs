using ActorCluster.Tests.Shared;

namespace ActorCluster.Releases;

/// <summary>The one PostgreSQL server of this process. It starts on first use, and disposing of an instance stops it.</summary>
internal sealed class SharedPostgres : IDisposable
{
    private static readonly Lazy<Task<PostgresServer>> s_server = new(() => Task.Run(() => new PostgresServer()));

    /// <summary>Returns the connection string of a new, empty database.</summary>
    public static async Task<string> NewDatabaseAsync()
    {
        var server = await s_server.Value;
        var name = PostgresServer.NewSchema();
        // The order of members follows the collation, and this one is also SQLite's.
        server.Execute($"CREATE DATABASE {name} TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'C'");
        return server.ConnectionString.Replace("Database=postgres", $"Database={name}", StringComparison.Ordinal);
    }

    public void Dispose()
    {
        if (s_server is { IsValueCreated: true, Value: { IsCompletedSuccessfully: true } started })
            started.Result.Dispose();
    }
}
