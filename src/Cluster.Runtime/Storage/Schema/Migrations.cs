using System.Text.RegularExpressions;

namespace ActorCluster.Storage;

/// <summary>Applies the migrations that a database lacks, and records them there.</summary>
internal static partial class Migrations
{
    public const string Table = "ac_migration";

    /// <summary>
    /// Applies the missing migrations in the caller's transaction, which must hold the lock that lets one node prepare
    /// the database at a time.
    /// </summary>
    /// <remarks>
    /// If no migration is missing, it only reads. Migrations that a newer release has recorded are ignored.
    /// </remarks>
    public static async Task ApplyAsync(StoreSession db, StoreAddress store, IEnumerable<Migration> migrations)
    {
        var table = store.Table(Table);
        var hasMigrationTable = await ExistsAsync(db, store, Table).ConfigureAwait(false);
        var applied = hasMigrationTable
            ? await db.ReadAsync(row => (row.GetString(0), row.GetInt32(1)), $"SELECT feature, number FROM {table}")
                .ConfigureAwait(false)
            : [];
        var missing = migrations.Where(migration => !applied.Contains((migration.Feature, migration.Number))).ToList();
        if (missing.Count == 0)
            return;
        await store
            .Engine.MigrateAsync(db, store, () => ApplyMissingAsync(db, store, missing, hasMigrationTable))
            .ConfigureAwait(false);
    }

    /// <summary>Whether a table or an index of this name exists.</summary>
    public static async Task<bool> ExistsAsync(StoreSession db, StoreAddress store, string name) =>
        await db.CountAsync(store.Sql.CountNamed, ("name", store.Table(name))).ConfigureAwait(false) > 0;

    public static async Task<HashSet<string>> TablesAsync(StoreSession db, StoreAddress store) =>
        [
            .. await db.ReadAsync(row => row.GetString(0), store.Sql.TableNames, ("schema", store.Schema))
                .ConfigureAwait(false),
        ];

    private static async Task ApplyMissingAsync(
        StoreSession db,
        StoreAddress store,
        List<Migration> missing,
        bool hasMigrationTable
    )
    {
        var table = store.Table(Table);
        if (!hasMigrationTable)
        {
            await db.RunAsync(
                    $"""
                    CREATE TABLE {table}(
                        feature TEXT NOT NULL, number INTEGER NOT NULL, applied_at BIGINT NOT NULL,
                        PRIMARY KEY(feature, number))
                    """
                )
                .ConfigureAwait(false);
        }

        foreach (var migration in missing)
        {
            foreach (var statement in migration.Statements(store))
                await RunAsync(db, store, statement).ConfigureAwait(false);
            await db.RunAsync(
                    $"INSERT INTO {table}(feature, number, applied_at) VALUES(@feature, @number, {store.Sql.NowMs})",
                    ("feature", migration.Feature),
                    ("number", migration.Number)
                )
                .ConfigureAwait(false);
        }
    }

    private static async Task RunAsync(StoreSession db, StoreAddress store, string statement)
    {
        // Skip CREATE INDEX IF NOT EXISTS for an index that exists. PostgreSQL would lock the table, and require this
        // role to own it, before it checks for the index.
        if (
            NewIndex().Match(statement) is { Success: true } index
            && await ExistsAsync(db, store, index.Groups[1].Value).ConfigureAwait(false)
        )
            return;
        await db.RunAsync(statement).ConfigureAwait(false);
    }

    [GeneratedRegex(@"^CREATE INDEX IF NOT EXISTS (\w+)")]
    private static partial Regex NewIndex();
}
