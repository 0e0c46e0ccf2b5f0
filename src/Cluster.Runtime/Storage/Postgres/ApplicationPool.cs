using ActorCluster.Hosting;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>How the application's pool differs from the node's: its own settings, and the schemas that it sees.</summary>
/// <remarks>
/// A migration that does not see the application's tables creates them again, empty. So <c>DataSource</c> sees what any
/// other connection with the same string sees, unless tables are in the cluster's schema, or are meant to be.
/// </remarks>
/// <param name="schema">The cluster's schema.</param>
internal sealed class ApplicationPool(string schema)
{
    private const string ServerPath = "nullif(current_setting('search_path'), '')";
    private const string IsApplicationTable = @"own.relkind IN ('r', 'p') AND own.relname NOT LIKE 'ac\_%'";

    /// <summary>Each context of EF Core may have a history of its own.</summary>
    private const string HiddenTable = $"""
        SELECT min(CAST(own.relname AS text))
        FROM pg_class own JOIN pg_class other ON other.relname = own.relname AND other.oid <> own.oid
        WHERE own.relnamespace = to_regnamespace(@schema) AND other.relnamespace = to_regnamespace('public')
            AND {IsApplicationTable} AND own.relname <> '__EFMigrationsHistory'
        """;

    private Action<NpgsqlDataSourceBuilder>? _configure;
    private string? _searchPath;

    /// <summary>Whether the application uses <c>DataSource</c>. Until then, it sees only the cluster's schema.</summary>
    public bool UsesDataSource { get; set; }

    /// <summary>Whether the application or its connection string wants new tables in the cluster's schema.</summary>
    public bool PrefersClusterSchema { get; set; }

    private string ClusterSchemaFirst => $"concat_ws(', ', '{schema}', {ServerPath})";

    private string ClusterSchemaLast => $"concat_ws(', ', {ServerPath}, '{schema}')";

    private string HasTables =>
        $"EXISTS (SELECT FROM pg_class own WHERE own.relnamespace = to_regnamespace('{schema}') AND {IsApplicationTable})";

    private string CreateSchema =>
        $"""
            DO $$ BEGIN
                IF to_regnamespace('{schema}') IS NULL AND current_setting('transaction_read_only') = 'off' THEN
                    CREATE SCHEMA "{schema}";
                END IF;
            EXCEPTION WHEN duplicate_schema OR unique_violation THEN NULL; -- Another connection was first.
            END $$;
            """;

    /// <summary>Adds the application's settings. The last search path that one of them names is used.</summary>
    public void Add(Action<NpgsqlDataSourceBuilder> configure)
    {
        var probe = new NpgsqlDataSourceBuilder();
        configure(probe);
        _searchPath = probe.ConnectionStringBuilder.SearchPath ?? _searchPath;
        _configure += configure;
    }

    public void Configure(NpgsqlDataSourceBuilder builder) => _configure?.Invoke(builder);

    /// <summary>Returns what a new connection runs. Migrations may come before any node has created the schema.</summary>
    public string SetupStatement()
    {
        if (_searchPath is not null)
            return SetupWith($"'{_searchPath.Replace("'", "''", StringComparison.Ordinal)}'");
        if (!UsesDataSource)
            return CreateSchema + SetupWith($"'{schema}'");
        return PrefersClusterSchema
            ? CreateSchema + SetupWith(ClusterSchemaFirst)
            : SetupWith($"CASE WHEN {HasTables} THEN {ClusterSchemaFirst} ELSE {ClusterSchemaLast} END");
    }

    /// <summary>Migrations that ran again in the cluster's schema would leave the application with empty tables.</summary>
    /// <exception cref="ClusterStartException">Two tables have one name, and the application has not chosen.</exception>
    public async Task RejectHiddenTablesAsync(StoreSession db)
    {
        if (!UsesDataSource || _searchPath is not null)
            return;
        if (await db.ScalarAsync(HiddenTable, ("schema", schema)).ConfigureAwait(false) is string table)
        {
            throw new ClusterStartException(
                $"The table {schema}.{table} hides public.{table} from ClusterDatabase.DataSource. To keep using your "
                    + "tables in public, call WithDatabasePool(pool => pool.ConnectionStringBuilder.SearchPath = "
                    + $"\"public\"). To use the other ones, name \"{schema}, public\" there."
            );
        }
    }

    private static string SetupWith(string searchPathSql) => SessionKind.Pooled.SetupStatementWith(searchPathSql);
}
