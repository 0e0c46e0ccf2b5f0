using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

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

    /// <summary>
    /// The same findings with their codes, and those about the database itself.
    /// </summary>
    public const string CodedName = "ac_finding_code";

    public static IReadOnlyList<string> CodedStatements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(CodedName)}(
                    life BIGINT NOT NULL, place INTEGER NOT NULL, kind TEXT NOT NULL, is_fault INTEGER NOT NULL,
                    said TEXT NOT NULL, code TEXT NOT NULL, subject TEXT NOT NULL, PRIMARY KEY(life, place))
                """,
        ];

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
    /// <param name="db">The session.</param>
    /// <param name="store">The database.</param>
    /// <param name="incarnationId">This node's incarnation.</param>
    /// <param name="findings">The findings about the node.</param>
    /// <param name="all">Those and the findings about the database.</param>
    public static async Task<bool> WriteAsync(
        StoreSession db,
        StoreAddress store,
        long incarnationId,
        IEnumerable<Finding> findings,
        IEnumerable<Finding> all
    )
    {
        await db.RunAllAsync([
                .. ((string[])[Name, CodedName]).Select(table => new StoreStatement(
                    $"""
                    DELETE FROM {store.Table(table)}
                    WHERE life = @life OR life NOT IN (SELECT id FROM {store.Table("ac_life")} WHERE state = 'In')
                    """,
                    ("life", incarnationId)
                )),
                .. all.Select(
                    (f, place) =>
                        new StoreStatement(
                            $"""
                            INSERT INTO {store.Table(CodedName)}(life, place, kind, is_fault, said, code, subject)
                            VALUES(@life, @place, @kind, @fault, @said, @code, @subject)
                            """,
                            ("life", incarnationId),
                            ("place", place),
                            ("kind", f.Kind),
                            ("fault", f.IsFault ? 1 : 0),
                            ("said", f.Text.Replace('\0', ' ')),
                            ("code", f.Code),
                            ("subject", f.Subject)
                        )
                ),
                .. findings.Select(f => new StoreStatement(
                    $"INSERT INTO {store.Table(Name)}(life, kind, is_fault, said) VALUES(@life, @kind, @fault, @said)",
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

    /// <summary>Returns the findings of all current members that record codes, each with its node's name.</summary>
    public static Task<List<(string Node, Finding Finding)>> ReadCodedAsync(StoreSession db, StoreAddress store) =>
        db.ReadAsync(
            row => (row.GetString(5), Read(row) with { Code = row.GetString(3), Subject = row.GetString(4) }),
            $"""
            SELECT kind, is_fault, said, code, subject, name
            FROM {store.Table(CodedName)} f
            JOIN {store.Table("ac_life")} ON id = life
            WHERE state = 'In'
            ORDER BY name, f.place
            """
        );

    private static Finding Read(DbDataReader row) => new(row.GetString(0), row.GetInt32(1) != 0, row.GetString(2));
}
