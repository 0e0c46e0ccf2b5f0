using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Akka.Configuration;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Finds the database of the application's default Akka.Persistence SQL journal. No error message quotes a connection
/// string, because it may contain a password.
/// </summary>
internal static class JournalDatabase
{
    private const string Fix =
        "Call WithSqlPersistence with SQLite or PostgreSQL before ActorCluster's With methods, or name a database with "
        + "WithClusterStore(configuration.GetSection(\"Cluster\")).";

    /// <summary>Returns the options for the journal's database.</summary>
    /// <exception cref="ClusterStartException">There is no journal, or the node cannot use its database.</exception>
    public static StoreOptions Find(Config config)
    {
        var plugin = ReadSetting(config, "akka.persistence.journal.plugin");
        if (plugin.Length == 0 || plugin.EndsWith(".inmem", StringComparison.Ordinal))
            throw UnusableJournalError("is in memory, or there is none");

        // Akka.Persistence.Sql names a provider; its predecessors have a class for each database.
        var kind = ReadSetting(config, $"{plugin}.provider-name") is { Length: > 0 } provider
            ? provider
            : ReadSetting(config, $"{plugin}.class").Split(',')[^1].Trim();
        var isPostgres = kind.Contains("postgres", StringComparison.OrdinalIgnoreCase);
        if (!isPostgres && !kind.Contains("sqlite", StringComparison.OrdinalIgnoreCase))
            throw UnusableJournalError($"is on {(kind.Length > 0 ? kind : plugin)}");

        var connection = ReadSetting(config, $"{plugin}.connection-string");
        if (connection.Length == 0)
            throw UnusableJournalError("has no connection string in its settings");
        try
        {
            var schema = ReadSetting(
                config,
                $"{plugin}.{ReadSetting(config, $"{plugin}.table-mapping", "default")}.schema-name",
                ReadSetting(config, $"{plugin}.schema-name")
            );
            return isPostgres ? OnPostgres(connection, schema) : OnSqlite(connection);
        }
        catch (Exception cause) when (cause is ArgumentException or FormatException)
        {
            throw UnusableJournalError("has a connection string that cannot be read");
        }
    }

    /// <summary>
    /// Uses the journal's database, but a separate schema for ActorCluster's tables. That schema's name includes the
    /// name of the journal's schema, so that two applications with their own schemas in one database do not share
    /// ActorCluster's tables.
    /// </summary>
    private static StoreOptions OnPostgres(string connection, string schema)
    {
        var text = PostgresConnectionString.Parse(connection);
        var journalSchema = schema is "" or "public"
            ? CommaList
                .Split(text.SearchPath ?? "")
                .FirstOrDefault(name => !name.Contains('$', StringComparison.Ordinal))
            : schema;
        var suffix = string.Concat(
            (journalSchema ?? "")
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
        var isInMemory =
            connection.Contains(":memory:", StringComparison.OrdinalIgnoreCase)
            || connection
                .Replace(" ", "", StringComparison.Ordinal)
                .Contains("mode=memory", StringComparison.OrdinalIgnoreCase);
        if (isInMemory)
            throw UnusableJournalError("is on SQLite in memory");
        const string UriScheme = "file:";
        if (file.StartsWith(UriScheme, StringComparison.Ordinal))
            file = Uri.UnescapeDataString(file[UriScheme.Length..].Split('?')[0]);
        return new StoreOptions { Sqlite = file };
    }

    private static string ReadSetting(Config config, string path, string fallback = "") =>
        config.HasPath(path) && config.GetString(path) is { Length: > 0 } and not "null" and var text ? text : fallback;

    private static ClusterStartException UnusableJournalError(string reason) =>
        new($"ActorCluster needs a database, and the application's journal {reason}. {Fix}");
}
