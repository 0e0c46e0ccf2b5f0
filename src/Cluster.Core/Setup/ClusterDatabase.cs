using System.Data.Common;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Hosting;

/// <summary>
/// Connects your own code to the cluster's database, so that it needs no setting of its own. Thread-safe.
/// </summary>
public sealed class ClusterDatabase
{
    private readonly StoreAddress _store;

    internal ClusterDatabase(StoreAddress store)
    {
        _store = store;
        DataSource = new Source(store);
    }

    /// <summary>True for PostgreSQL, and false for SQLite.</summary>
    public bool IsPostgres => _store.IsPostgres;

    /// <summary>
    /// Creates connections as <see cref="CreateConnection"/> does. Pass it to EF Core's <c>UseNpgsql</c>, which then
    /// gives each context a connection of its own. Its connection string has no password, and disposing it does nothing.
    /// </summary>
    /// <remarks>
    /// Once it is used, the pool finds and creates tables where your connection string leads, usually in <c>public</c>.
    /// It uses the cluster's schema if you have tables there, or call <c>WithTablesInClusterSchema</c>.
    /// </remarks>
    public DbDataSource DataSource { get; }

    /// <summary>Returns an unopened connection, which the caller must dispose.</summary>
    /// <remarks>
    /// On PostgreSQL, it follows failovers and changed passwords as the node does. Its search path is the cluster's
    /// schema, so backups include the tables that it creates. Its pool does not reset sessions: use <c>SET LOCAL</c>.
    /// It takes part in a <c>TransactionScope</c>. Do not put it into options that several contexts share, as those of
    /// <c>AddDbContextPool</c> and <c>AddDbContextFactory</c>: use <see cref="DataSource"/>.
    /// </remarks>
    /// <exception cref="DbException">The node has not found a server that accepts writes yet.</exception>
    public DbConnection CreateConnection() => _store.Engine.CreateForApplication(_store);

    private sealed class Source(StoreAddress store) : DbDataSource
    {
        public override string ConnectionString =>
            store.IsPostgres
                ? new NpgsqlConnectionStringBuilder(store.ConnectionString)
                {
                    Password = null,
                    SslPassword = null,
                }.ConnectionString
                : store.ConnectionString;

        protected override DbConnection CreateDbConnection()
        {
            if (store.IsPostgres)
                store.Postgres.BeginDataSource();
            return store.Engine.CreateForApplication(store);
        }
    }
}
