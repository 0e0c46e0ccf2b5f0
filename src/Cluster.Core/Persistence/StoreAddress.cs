using System.Text.Json.Nodes;

namespace ActorCluster.Persistence;

/// <summary>The one database that a cluster needs.</summary>
/// <param name="IsPostgres">PostgreSQL, for nodes on several machines; else SQLite, for those of one.</param>
/// <param name="ConnectionString">For Npgsql or Microsoft.Data.Sqlite, with all that the driver needs to find the database; no schema.</param>
/// <param name="Schema">PostgreSQL: the schema of the cluster's tables. SQLite: empty.</param>
internal sealed record StoreAddress(bool IsPostgres, string ConnectionString, string Schema)
{
    /// <summary>Awaited before each use. By it the test kit takes the store from one node of a process: it throws then, or lets the node wait.</summary>
    public Func<Task> Reach { get; init; } = static () => Task.CompletedTask;

    /// <summary>The store's own clock as SQL asks it, in milliseconds since 1970.</summary>
    public string NowMs => IsPostgres ? "CAST(extract(epoch FROM statement_timestamp()) * 1000 AS BIGINT)" : "CAST(unixepoch('subsec') * 1000 AS BIGINT)";

    /// <summary>The condition that a column has one of the texts of a <see cref="List"/>.</summary>
    public string Among(string column, string parameter) => IsPostgres ? $"{column} = ANY(@{parameter})" : $"{column} IN (SELECT value FROM json_each(@{parameter}))";

    /// <summary>Texts as one parameter.</summary>
    public object List(IEnumerable<string> texts) => IsPostgres ? texts.ToArray() : new JsonArray([.. texts.Select(text => (JsonNode)text)]).ToJsonString();

    /// <summary>A table's name as SQL takes it.</summary>
    public string Table(string name) => IsPostgres ? $"\"{Schema.Replace("\"", "\"\"", StringComparison.Ordinal)}\".{name}" : name;
}
