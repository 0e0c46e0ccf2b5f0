using System.Data.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Storage;

namespace ActorCluster.Diagnostics;

/// <summary>
/// The table of the diagnostic findings of running nodes, for tools that can reach only the database.
/// </summary>
/// <remarks>
/// The column <c>life</c> is the incarnation's id, <c>is_fault</c> is 1 for an error and 0 for a warning, and
/// <c>said</c> is the finding's text. <c>ac_life</c> is the membership table, in which current members have the state
/// <c>In</c>.
/// </remarks>
internal static class FindingTable
{
    public const string Name = "ac_finding";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(Name)}"
                + "(life BIGINT NOT NULL, kind TEXT NOT NULL, is_fault INTEGER NOT NULL, said TEXT NOT NULL)",
        ];

    /// <summary>
    /// Returns the statements that set a replica identity. The table has no key, and without a replica identity
    /// PostgreSQL rejects deletes from such a table while a logical replication publication includes it.
    /// </summary>
    public static IReadOnlyList<string> ReplicaIdentity(StoreAddress store) =>
        store.Sql.ReplicateWithoutKey(store.Table(Name));

    /// <summary>
    /// Replaces the findings of this incarnation, and deletes those of incarnations that are not members. The result is
    /// always true.
    /// </summary>
    public static async Task<bool> WriteAsync(
        StoreSession db,
        StoreAddress store,
        long incarnationId,
        IEnumerable<Finding> findings
    )
    {
        await db.RunAllAsync([
                new(
                    $"""
                    DELETE FROM {store.Table(Name)}
                    WHERE life = @life OR life NOT IN (SELECT id FROM {store.Table("ac_life")} WHERE state = 'In')
                    """,
                    ("life", incarnationId)
                ),
                .. findings.Select(f => new StoreStatement(
                    $"INSERT INTO {store.Table(Name)} VALUES(@life, @kind, @fault, @said)",
                    ("life", incarnationId),
                    ("kind", f.Kind),
                    ("fault", f.IsFault ? 1 : 0),
                    ("said", f.Text.Replace('\0', ' '))
                )),
            ])
            .ConfigureAwait(false);
        return true;
    }

    public static async Task<ILookup<long, Finding>> ByIncarnationAsync(StoreSession db, StoreAddress store) =>
        (
            await db.ReadAsync(
                    row => (IncarnationId: row.GetInt64(3), Found: Read(row)),
                    $"SELECT kind, is_fault, said, life FROM {store.Table(Name)}"
                )
                .ConfigureAwait(false)
        ).ToLookup(f => f.IncarnationId, f => f.Found);

    /// <summary>Returns the distinct findings of all current members.</summary>
    public static Task<List<Finding>> ReadAsync(StoreSession db, StoreAddress store) =>
        db.ReadAsync(
            Read,
            $"""
            SELECT DISTINCT kind, is_fault, said
            FROM {store.Table(Name)}
            JOIN {store.Table("ac_life")} ON id = life
            WHERE state = 'In'
            ORDER BY kind, said
            """
        );

    private static Finding Read(DbDataReader row) => new(row.GetString(0), row.GetInt32(1) != 0, row.GetString(2));
}
