using Microsoft.Data.Sqlite;

namespace ActorCluster.Gateway.Tests;

/// <summary>The folder of a test's <see cref="RealNode"/>s.</summary>
internal sealed class TempFolder : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-gateway-");

    public string At(string name) => Path.Combine(_folder.FullName, name);

    /// <summary>Runs statements in the nodes' database, and returns the first value.</summary>
    public object? Execute(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={At("cluster.db")};Pooling=false");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        return command.ExecuteScalar();
    }

    public void Dispose() => _folder.Remove();
}
