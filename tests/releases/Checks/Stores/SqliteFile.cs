using System.IO.Compression;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Releases;

/// <summary>What is done to a SQLite file behind the back of its nodes.</summary>
internal static class SqliteFile
{
    public static void Pack(string file, string into)
    {
        using var from = File.OpenRead(file);
        using var gzip = new GZipStream(File.Create(into), CompressionLevel.SmallestSize);
        from.CopyTo(gzip);
    }

    public static void Unpack(string packed, string file)
    {
        using var gzip = new GZipStream(File.OpenRead(packed), CompressionMode.Decompress);
        using var into = File.Create(file);
        gzip.CopyTo(into);
    }

    /// <summary>Runs a statement, and returns its first value; null if it has no rows.</summary>
    public static object? Execute(string file, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={file};Pooling=false");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        return command.ExecuteScalar();
    }
}
