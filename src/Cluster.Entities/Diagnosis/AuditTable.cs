using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>
/// The table of the newest operator actions. A row has the operator, the action, the node that received it, and the
/// outcome.
/// </summary>
internal sealed class AuditTable(StoreAddress store, StoreSession db)
{
    private const string Name = "ac_audit";
    private const int RowsMax = 100_000;

    private readonly string _table = store.Table(Name);

    public static string Statement(StoreAddress store) =>
            // "who" is the operator, "what" the action, and "at" its time in Unix milliseconds.
            $"""
            CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                id TEXT PRIMARY KEY, at BIGINT NOT NULL, who TEXT NOT NULL, node TEXT NOT NULL, what TEXT NOT NULL,
                outcome TEXT NOT NULL, UNIQUE(at, id))
            """;

    /// <summary>
    /// Inserts an action and deletes the oldest rows. A second call with the same id updates only the outcome.
    /// </summary>
    public Task WriteAsync(Guid id, string who, string node, string what, string outcome) =>
        db.RunAllAsync([
            new(
                $"""
                INSERT INTO {_table}(id, at, who, node, what, outcome)
                VALUES(@id, {store.Sql.NowMs}, @who, @node, @what, @outcome)
                ON CONFLICT (id) DO UPDATE SET outcome = excluded.outcome
                """,
                ("id", $"{id}"),
                ("who", OneLine.Sanitize(who)),
                ("node", node),
                ("what", OneLine.Sanitize(what)),
                ("outcome", OneLine.Sanitize(outcome))
            ),
            new($"DELETE FROM {_table} WHERE at < (SELECT at FROM {_table} ORDER BY at DESC LIMIT 1 OFFSET {RowsMax})"),
        ]);

    public async Task<JsonArray> ReadNewestAsync(int limit) =>
        [
            .. await db.ReadAsync(
                    row => new JsonObject
                    {
                        ["at"] = TaskTable.TimeOf(row.GetInt64(0)),
                        ["who"] = row.GetString(1),
                        ["through"] = row.GetString(2),
                        ["what"] = row.GetString(3),
                        ["outcome"] = row.GetString(4),
                    },
                    $"SELECT at, who, node, what, outcome FROM {_table} ORDER BY at DESC, id DESC LIMIT {limit}"
                )
                .ConfigureAwait(false),
        ];
}
