using System.Data.Common;
using System.Text.RegularExpressions;
using ActorCluster.Hosting;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Storage;

/// <summary>
/// Validates <see cref="StoreOptions"/> and turns them into a <see cref="StoreAddress"/>. No error message quotes a
/// connection string, because it may contain a password.
/// </summary>
internal static partial class StoreLocation
{
    private const string DefaultSchema = "actorcluster";
    private const string ExpectedFormats =
        "Host=...;Username=...;Password=...;Database=... or postgres://user:password@host/database";

    public static bool IsPostgresConnectionString(string text) =>
        PostgresConnectionString.IsUrl(text) || ServerKeyword().IsMatch(text);

    /// <summary>
    /// Returns the error in the configured database setting, with its fix; null if the setting is valid.
    /// </summary>
    public static string? FindError(StoreOptions store)
    {
        if (store.Postgres.Length == 0)
        {
            return IsPostgresConnectionString(store.Sqlite)
                ? "Cluster:Store:Sqlite is a PostgreSQL connection string. Move it to Cluster:Store:Postgres."
                : null;
        }

        try
        {
            var schema = PostgresConnectionString.Parse(store.Postgres).SearchPath;
            return schema is { Length: > 0 } && !SchemaName().IsMatch(schema)
                ? "Cluster:Store:Postgres: Search Path must name exactly one schema; "
                    + "give 1 to 63 characters of a-z, 0-9 and '_', no digit first. "
                    + "It is the schema of the cluster's tables; WithTablesInSchema names that of your own."
                : null;
        }
        catch (Exception cause) when (cause is FormatException or RegexMatchTimeoutException)
        {
            return $"Cluster:Store:Postgres: the connection string cannot be read: "
                + $"{(cause is FormatException ? cause.Message : "it is too long")}. Give {ExpectedFormats}";
        }
    }

    /// <summary>Describes a part of a valid connection string that would have no effect; null for none.</summary>
    public static string? FindUnusedPart(StoreOptions store)
    {
        string? warning = null;
        if (store.Postgres.Length > 0)
            PostgresConnectionString.Parse(store.Postgres, out warning);
        return warning;
    }

    public static StoreAddress Resolve(StoreOptions store)
    {
        if (store.Postgres.Length == 0)
            return ForSqliteFile(FileOf(store.Sqlite));
        var text = PostgresConnectionString.Parse(store.Postgres);
        var schema = text.SearchPath is { Length: > 0 } named ? named : DefaultSchema;
        text.SearchPath = schema;
        if (text.Host!.Contains(',', StringComparison.Ordinal))
            text.TargetSessionAttributes ??= "read-write"; // A standby accepts connections too, but no writes.
        var address = new StoreAddress(true, text.ConnectionString, schema);
        address.Postgres.Login.File = store.PostgresFile;
        return address;
    }

    public static StoreAddress ForSqliteFile(string path) =>
        new(false, new SqliteConnectionStringBuilder { DataSource = Path.GetFullPath(path) }.ConnectionString, "");

    /// <summary>
    /// Returns the file that a path, or a connection string such as <c>Data Source=chat.db</c>, names. If a file exists
    /// whose name is the whole text, that file is used.
    /// </summary>
    public static string FileOf(string text) =>
        DataSource().Match(text) is { Success: true } source && !File.Exists(text) ? source.Groups[1].Value : text;

    /// <summary>Returns the full path with all symbolic links resolved, including those of its folders.</summary>
    public static string RealPathOf(string path)
    {
        var entry = new FileInfo(path);
        if (entry.LinkTarget is not null)
            return RealPathOf(
                entry.ResolveLinkTarget(returnFinalTarget: true)!.FullName.TrimEnd(Path.DirectorySeparatorChar)
            );
        return entry.DirectoryName is { } folder ? Path.Combine(RealPathOf(folder), entry.Name) : entry.FullName;
    }

    /// <summary>Describes the database's kind and location, without passwords.</summary>
    public static string Describe(StoreAddress store)
    {
        var text = new DbConnectionStringBuilder { ConnectionString = store.ConnectionString };
        return store.IsPostgres ? $"PostgreSQL {text["Host"]}, schema {store.Schema}" : $"SQLite {text["Data Source"]}";
    }

    [GeneratedRegex("^[a-z_][a-z0-9_]{0,62}\\z")]
    private static partial Regex SchemaName();

    [GeneratedRegex(@"(host|password|^server|\bpwd)\s*=", RegexOptions.IgnoreCase)]
    private static partial Regex ServerKeyword();

    [GeneratedRegex("""^(?:Data ?Source|Filename)\s*=\s*["']?([^;"']+?)["']?\s*(?:;|$)""", RegexOptions.IgnoreCase)]
    private static partial Regex DataSource();
}
