using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Akka.Configuration;

namespace ActorCluster.Lifecycle;

/// <summary>Finds the database of the application's default SQL journal. No message quotes a connection string.</summary>
internal static class JournalDatabase
{
    private const string Fix =
        "Call WithSqlPersistence with SQLite or PostgreSQL before ActorCluster's With methods, or name a database with "
        + "WithClusterStore(configuration.GetSection(\"Cluster\")).";

    /// <exception cref="ClusterStartException">It is none that the node can use.</exception>
    public static StoreOptions Of(Config config)
    {
        var plugin = Text(config, "akka.persistence.journal.plugin");
        if (plugin.Length == 0 || plugin.EndsWith(".inmem", StringComparison.Ordinal))
            throw Unusable("is in memory, or there is none");

        // Akka.Persistence.Sql names a provider; its predecessors have a class for each database.
        var kind = Text(config, $"{plugin}.provider-name") is { Length: > 0 } provider
            ? provider
            : Text(config, $"{plugin}.class").Split(',')[^1].Trim();
        var isPostgres = kind.Contains("postgres", StringComparison.OrdinalIgnoreCase);
        if (!isPostgres && !kind.Contains("sqlite", StringComparison.OrdinalIgnoreCase))
            throw Unusable($"is on {(kind.Length > 0 ? kind : plugin)}");

        var connection = Text(config, $"{plugin}.connection-string");
        if (connection.Length == 0)
            throw Unusable("has no connection string in its settings");
        try
        {
            var schema = Text(
                config,
                $"{plugin}.{Text(config, $"{plugin}.table-mapping", "default")}.schema-name",
                Text(config, $"{plugin}.schema-name")
            );
            return isPostgres ? OnPostgres(connection, schema) : OnSqlite(connection);
        }
        catch (Exception unread) when (unread is ArgumentException or FormatException)
        {
            throw Unusable("has a connection string that cannot be read");
        }
    }

    /// <summary>In a schema of our own. Applications that share a database but not a schema stay apart in ours too.</summary>
    private static StoreOptions OnPostgres(string connection, string schema)
    {
        var text = PostgresText.Parse(connection);
        var theirs = schema is "" or "public"
            ? CommaList
                .Split(text.SearchPath ?? "")
                .FirstOrDefault(name => !name.Contains('$', StringComparison.Ordinal))
            : schema;
        var suffix = string.Concat(
            (theirs ?? "")
                .ToLowerInvariant()
                .Where(letter => letter == '_' || char.IsAsciiLetterOrDigit(letter))
                .Take(50)
        );
        text.SearchPath = suffix is "" or "public" ? "actorcluster" : $"actorcluster_{suffix}";
        return new StoreOptions { Postgres = text.ConnectionString };
    }

    private static StoreOptions OnSqlite(string connection)
    {
        var file = StoreLocation.FileOf(connection);
        var text = new DbConnectionStringBuilder { ConnectionString = connection };
        foreach (var key in (string[])["Data Source", "DataSource", "Filename"])
        {
            if (text.TryGetValue(key, out var value))
                file = $"{value}";
        }
        return
            connection.Contains(":memory:", StringComparison.OrdinalIgnoreCase)
            || connection
                .Replace(" ", "", StringComparison.Ordinal)
                .Contains("mode=memory", StringComparison.OrdinalIgnoreCase)
            ? throw Unusable("is on SQLite in memory")
            : new StoreOptions
            {
                Sqlite = file.StartsWith("file:", StringComparison.Ordinal)
                    ? Uri.UnescapeDataString(file[5..].Split('?')[0])
                    : file,
            };
    }

    private static string Text(Config config, string path, string absent = "") =>
        config.HasPath(path) && config.GetString(path) is { Length: > 0 } and not "null" and var text ? text : absent;

    private static ClusterStartException Unusable(string why) =>
        new($"ActorCluster needs a database, and the application's journal {why}. {Fix}");
}
