using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Hosting;

/// <summary>The cluster's database. Set one of the two properties.</summary>
public sealed class StoreOptions : IRereadsSecret
{
    /// <summary>
    /// The SQLite file that the nodes of one machine share. It cannot be an in-memory database. Set either this or
    /// <c>Store:Postgres</c>.
    /// </summary>
    /// <value>None; <c>data/cluster.db</c> in the sample server</value>
    public string Sqlite { get; set; } = "";

    /// <summary>
    /// Connection string of a PostgreSQL database, for nodes on several machines:
    /// <c>Host=db1;Username=chat;Password=...;Database=chat</c>, or libpq's <c>postgres://chat:...@db1/chat</c>. Its
    /// <c>Search Path</c> names the schema, <c>actorcluster</c> by default.
    /// </summary>
    public string Postgres { get; set; } = "";

    /// <inheritdoc cref="StoreAddress.BeforeAccess" />
    internal Func<Task> BeforeAccess { get; set; } = static () => Task.CompletedTask;

    /// <summary>The file that <see cref="Postgres"/> was read from; null for none.</summary>
    internal string? PostgresFile { get; private set; }

    internal bool IsEmpty => Sqlite.Length == 0 && Postgres.Length == 0;

    private bool AsksForMemory =>
        Sqlite.Replace(" ", "", StringComparison.Ordinal) is var text
        && (
            text.Contains(":memory:", StringComparison.OrdinalIgnoreCase)
            || text.Contains("mode=memory", StringComparison.OrdinalIgnoreCase)
        );

    void IRereadsSecret.SetSecretFile(string path) => PostgresFile = path;

    /// <summary>Returns one line for each invalid setting, with its fix.</summary>
    internal IEnumerable<string> Validate()
    {
        if (Sqlite.Length > 0 && Postgres.Length > 0)
        {
            yield return $"Cluster:Store has both Sqlite ({Sqlite}) and Postgres; a cluster has one database. "
                + "Remove one.";
        }
        else if (IsEmpty)
        {
            yield return "Cluster:Store is empty; set Cluster:Store:Sqlite to the path of the SQLite file that all "
                + "nodes of one machine share, "
                + "or Cluster:Store:Postgres to the connection string of a database that all machines reach.";
        }
        else if (StoreLocation.FindError(this) is { } error)
        {
            yield return error;
        }
        else if (StoreLocation.FindUnusedPart(this) is { } unused)
        {
            yield return unused;
        }
        else if (AsksForMemory)
        {
            yield return "Cluster:Store:Sqlite asks for an in-memory database, which a node cannot use. "
                + "Name a file; in a test, call UseTemporaryCluster().";
        }
    }
}
