using ActorCluster.Persistence;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>
/// A PostgreSQL extension that an application's tables may need. The dump of a schema has no extensions, so the
/// <see cref="Manifest"/> lists them. The property names are a stored format.
/// </summary>
/// <param name="Name">The extension's name.</param>
/// <param name="Schema">The schema of its objects, by which the dump refers to them.</param>
internal sealed record PostgresExtension(string Name, string Schema)
{
    /// <summary>
    /// Returns the extensions that the cluster's schema contains or depends on, oldest first. Returns null if there are
    /// none, and for SQLite.
    /// </summary>
    public static async Task<List<PostgresExtension>?> FindAsync(BulkConnection source)
    {
        if (!source.Address.IsPostgres)
            return null;

        // Indexes, defaults and triggers depend on their table ('a', 'i'), and only the table depends on the schema.
        const string Query = """
            WITH RECURSIVE contained(class, id) AS (
                SELECT classid, objid FROM pg_depend
                JOIN pg_namespace space ON refclassid = space.tableoid AND refobjid = space.oid
                WHERE nspname = @schema
                UNION
                SELECT classid, objid FROM pg_depend
                JOIN contained ON refclassid = class AND refobjid = id
                WHERE deptype IN ('a', 'i')),
            needed(class, id) AS (
                SELECT class, id FROM contained
                UNION
                SELECT refclassid, refobjid FROM pg_depend
                JOIN needed ON classid = class AND objid = id)
            SELECT extname, nspname FROM pg_extension installed
            JOIN needed ON class = installed.tableoid AND id = installed.oid
            JOIN pg_namespace space ON space.oid = extnamespace
            WHERE extname <> 'plpgsql'
            ORDER BY installed.oid
            """;
        var found = await source
            .Db.ReadAsync(
                row => new PostgresExtension(row.GetString(0), row.GetString(1)),
                Query,
                ("schema", source.Address.Schema)
            )
            .ConfigureAwait(false);
        return found.Count > 0 ? found : null;
    }

    /// <summary>Returns the names of the tables in the cluster's schema that belong to extensions.</summary>
    public static Task<List<string>> TablesAsync(BulkConnection target) =>
        target.Db.ReadAsync(
            row => row.GetString(0),
            """
            SELECT relname FROM pg_class member
            JOIN pg_depend ON classid = member.tableoid AND objid = member.oid AND deptype = 'e'
            JOIN pg_namespace space ON space.oid = relnamespace
            WHERE nspname = @schema
            """,
            ("schema", target.Address.Schema)
        );

    /// <summary>
    /// Creates the extension unless it exists. One in another schema is not moved, because others may use it there.
    /// </summary>
    /// <returns>Null if the extension is in place; otherwise the reason, and the SQL for an administrator.</returns>
    public async Task<string?> TryCreateAsync(StoreSession db)
    {
        const string FindSchema = """
            SELECT nspname FROM pg_extension
            JOIN pg_namespace space ON space.oid = extnamespace
            WHERE extname = @name
            """;
        var current = await db.ScalarAsync(FindSchema, ("name", Name)).ConfigureAwait(false) as string;
        if (current == Schema)
            return null;

        var name = ClusterTables.Quoted(Name);
        var schema = ClusterTables.Quoted(Schema);
        var hasSchema = await PostgresEngine.HasSchemaAsync(db, Schema).ConfigureAwait(false);
        var prepare = hasSchema
            ? ""
            : $"CREATE SCHEMA IF NOT EXISTS {schema}; GRANT USAGE ON SCHEMA {schema} TO PUBLIC; ";
        if (current is not null)
            return Advice($"is in the schema {current}", $"{prepare}ALTER EXTENSION {name} SET SCHEMA {schema};");
        var create = $"{prepare}CREATE EXTENSION {name} SCHEMA {schema} CASCADE;";
        try
        {
            await db.RunAsync(create).ConfigureAwait(false);
            return null;
        }
        catch (PostgresException cause) when (!cause.IsTransient)
        {
            return Advice($"could not be created ({StoreErrors.Describe(cause)})", create);
        }
    }

    private string Advice(string problem, string sql) =>
        $"The extension {Name} {problem}. Run this in the target database, as a superuser: {sql}";
}
