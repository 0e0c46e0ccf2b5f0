using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Hosting;

/// <summary>
/// Connects your own code to the cluster's database, so that it needs no setting of its own. Thread-safe.
/// </summary>
public sealed class ClusterDatabase
{
    private readonly StoreAddress _store;

    internal ClusterDatabase(StoreAddress store) => _store = store;

    /// <summary>True for PostgreSQL, and false for SQLite.</summary>
    public bool IsPostgres => _store.IsPostgres;

    /// <summary>Returns an unopened connection, which the caller must dispose.</summary>
    /// <remarks>
    /// On PostgreSQL, it follows failovers and changed passwords as the node does. Its search path is the cluster's
    /// schema, so backups include the tables that it creates. Its pool does not reset sessions: use <c>SET LOCAL</c>.
    /// </remarks>
    /// <exception cref="DbException">The node has not found a server that accepts writes yet.</exception>
    public DbConnection CreateConnection() => _store.Engine.CreateForApplication(_store);
}
