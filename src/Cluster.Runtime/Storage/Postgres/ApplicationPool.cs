using Npgsql;

namespace ActorCluster.Storage;

/// <summary>How the application's pool differs from the node's: its own settings, and the schemas that it sees.</summary>
/// <remarks>
/// A migration that does not see the application's tables creates them again, empty. So only the configuration decides
/// the search path: never what the database holds, or what the process has done so far.
/// </remarks>
/// <param name="clusterSchema">The cluster's schema.</param>
internal sealed class ApplicationPool(string clusterSchema)
{
    /// <summary>The SQLSTATE with which a connection rejects the schema that the application has named.</summary>
    public const string WrongSchemaState = "AC001";

    private Action<NpgsqlDataSourceBuilder>? _configure;
    private string? _searchPath;
    private string? _schema;

    /// <summary>Whether the application has said where its tables are. If not, it sees only the cluster's schema.</summary>
    public bool KnowsTables => (_searchPath ?? _schema) is not null;

    /// <summary>The search path with which a separate connection finds the application's tables.</summary>
    public string SearchPath => _searchPath ?? (_schema is null ? clusterSchema : Quoted(_schema));

    /// <summary>Names the schema of the application's tables; null for the cluster's.</summary>
    public void UseSchema(string? schema) => _schema = schema ?? clusterSchema;

    /// <summary>Adds the application's settings. The last search path that one of them names is used.</summary>
    /// <exception cref="ArgumentException">They ask for sessions to be reset.</exception>
    public void Add(Action<NpgsqlDataSourceBuilder> configure)
    {
        var probe = new NpgsqlDataSourceBuilder { ConnectionStringBuilder = { NoResetOnClose = true } };
        configure(probe);
        if (!probe.ConnectionStringBuilder.NoResetOnClose)
        {
            throw new ArgumentException(
                "The pool cannot reset sessions, which would lose their search path. Use SET LOCAL and not SET.",
                nameof(configure)
            );
        }

        _searchPath = probe.ConnectionStringBuilder.SearchPath ?? _searchPath;
        _configure += configure;
    }

    public void Configure(NpgsqlDataSourceBuilder builder) => _configure?.Invoke(builder);

    /// <summary>Returns what a new connection runs. Migrations may come before any node has created the schema.</summary>
    public string SetupStatement()
    {
        if (_searchPath is not null)
            return SetupWith(Literal(_searchPath));
        if (_schema is null)
            return CreateIfMissing(clusterSchema) + SessionKind.Pooled.SetupStatement(clusterSchema);
        return RejectSecondMigration(_schema)
            + CreateIfMissing(_schema)
            + SetupWith($"concat_ws(', ', {Literal(Quoted(_schema))}, nullif(current_setting('search_path'), ''))");
    }

    /// <summary>The role's other defaults stay, such as its isolation level.</summary>
    private static string SetupWith(string searchPathSql) =>
        SessionKind.SetStatement([("search_path", searchPathSql), SessionKind.NoIdleTimeout]);

    private static string CreateIfMissing(string schema) =>
        $"""
            DO $$ BEGIN
                IF to_regnamespace({Literal(Quoted(schema))}) IS NULL
                    AND current_setting('transaction_read_only') = 'off' THEN
                    CREATE SCHEMA {Quoted(schema)};
                END IF;
            EXCEPTION WHEN duplicate_schema OR unique_violation THEN NULL; -- Another connection was first.
            END $$;
            """;

    /// <summary>
    /// Fails if EF Core has migrated another schema, while this one has no tables of the application or the sample. It
    /// is part of each connection's setup, because an application may migrate before its node starts.
    /// </summary>
    private string RejectSecondMigration(string schema) =>
        $"""
            DO $$ DECLARE other text; BEGIN
                SELECT min(CAST(schemaname AS text)) INTO other FROM pg_tables
                WHERE tablename = '__EFMigrationsHistory'
                    AND (schemaname = ANY (current_schemas(false)) OR schemaname = '{clusterSchema}')
                    AND NOT EXISTS (
                        SELECT FROM pg_tables WHERE schemaname = {Literal(schema)} AND tablename !~ '^(ac|sample)_'
                    );
                IF other IS NOT NULL THEN
                    RAISE 'Your tables are set to be in the empty schema %, but EF Core has migrated the schema %. '
                        'If those are your tables, call WithTablesInSchema("%"). If they are not, confirm your choice '
                        'by setting SearchPath in WithDatabasePool', {Literal(schema)}, other, other
                        USING ERRCODE = '{WrongSchemaState}';
                END IF;
            END $$;
            """;

    private static string Quoted(string name) => $"\"{name}\"";

    private static string Literal(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
