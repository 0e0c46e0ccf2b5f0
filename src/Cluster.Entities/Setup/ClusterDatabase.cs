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
    /// gives each context a connection of its own. Disposing it does nothing.
    /// </summary>
    /// <remarks>
    /// On PostgreSQL, it needs <c>WithTablesInSchema</c> or <c>WithTablesInClusterSchema</c>. Its connection string has
    /// no password, unless the node's has <c>Persist Security Info</c>.
    /// </remarks>
    public DbDataSource DataSource { get; }

    /// <summary>Returns an unopened connection, which the caller must dispose.</summary>
    /// <remarks>
    /// On PostgreSQL, it follows failovers and changed passwords as the node does. Its search path is by default the
    /// cluster's schema, so backups include the tables that it creates. Its pool does not reset sessions: use <c>SET LOCAL</c>.
    /// It takes part in a <c>TransactionScope</c>. Do not put it into options that several contexts share, as those of
    /// <c>AddDbContextPool</c> and <c>AddDbContextFactory</c>: use <see cref="DataSource"/>. Unless you name a schema,
    /// its isolation level is <c>READ COMMITTED</c>, whatever the role's default is.
    /// </remarks>
    /// <exception cref="DbException">The node has not found a server that accepts writes yet.</exception>
    public DbConnection CreateConnection() => _store.Engine.CreateForApplication(_store);

    private sealed class Source(StoreAddress store) : DbDataSource
    {
        public override string ConnectionString => store.IsPostgres ? DescribePool() : store.ConnectionString;

        protected override DbConnection CreateDbConnection() =>
            !store.IsPostgres || store.Postgres.Application.KnowsTables
                ? store.Engine.CreateForApplication(store)
                : throw new InvalidOperationException(
                    "ClusterDatabase.DataSource must know where your tables are. If they exist outside the cluster's "
                        + "schema, call WithTablesInSchema(\"public\") or name their schema there. For new tables, and "
                        + "for those that CreateConnection has made, call WithTablesInClusterSchema()."
                );

        private string DescribePool()
        {
            var settings = new NpgsqlConnectionStringBuilder(store.ConnectionString)
            {
                SearchPath = store.Postgres.Application.SearchPath,
            };
            if (!settings.PersistSecurityInfo)
                settings.Password = settings.SslPassword = null;
            return settings.ConnectionString;
        }
    }
}
