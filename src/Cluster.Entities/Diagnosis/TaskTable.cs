using System.Data.Common;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Background;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>
/// The table with the status of the background tasks of all running nodes, for the control centre and the command-line
/// tool.
/// </summary>
internal sealed class TaskTable(StoreAddress store, StoreSession db)
{
    public const string Name = "ac_task";
    public const string Failing = "failing";

    /// <summary>
    /// The state that is shown for the backup task when no running node has a backup folder. Without this state, the
    /// task would silently vanish from the list.
    /// </summary>
    public const string Unhosted = "unhosted";

    private readonly string _tasks = store.Table(Name);

    /// <summary>A subquery for the incarnation ids of the current members, from the membership table.</summary>
    private readonly string _members = $"SELECT id FROM {store.Table("ac_life")} WHERE state = 'In'";

    /// <summary>
    /// Returns the statements that create the table. <c>life</c> is the incarnation's id. Times are in milliseconds
    /// since 1970, and 0 means never.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    life BIGINT NOT NULL, name TEXT NOT NULL, node TEXT NOT NULL, is_failing INTEGER NOT NULL,
                    succeeded_at BIGINT NOT NULL, failed_at BIGINT NOT NULL, error TEXT NOT NULL,
                    running_since BIGINT NOT NULL, PRIMARY KEY(life, name))
                """,
        ];

    /// <summary>
    /// Replaces the rows of this incarnation, and deletes those of incarnations that are not members.
    /// </summary>
    public Task WriteAsync(long incarnationId, IEnumerable<BackgroundTaskStatus> tasks) =>
        db.RunAllAsync([
            new($"DELETE FROM {_tasks} WHERE life = @life OR life NOT IN ({_members})", ("life", incarnationId)),
            .. tasks.Select(task => new StoreStatement(
                $"""
                INSERT INTO {_tasks}(life, name, node, is_failing, succeeded_at, failed_at, error, running_since)
                VALUES(@life, @name, @node, @failing, @succeeded, @failed, @error, @running)
                ON CONFLICT DO NOTHING
                """,
                ("life", incarnationId),
                ("name", task.Name),
                ("node", task.Node),
                ("failing", task.IsFailing ? 1 : 0),
                ("succeeded", task.LastSuccess?.ToUnixTimeMilliseconds() ?? 0),
                ("failed", task.LastErrorAt?.ToUnixTimeMilliseconds() ?? 0),
                ("error", task.LastError ?? ""),
                ("running", task.RunningSince?.ToUnixTimeMilliseconds() ?? 0)
            )),
        ]);

    /// <summary>Returns a row for each task and node, formatted for operators.</summary>
    public async Task<JsonArray> ReadAsync() =>
        [
            .. await db.ReadAsync(
                    row => new JsonObject
                    {
                        ["task"] = row.GetString(0),
                        ["node"] = row.GetString(1),
                        ["state"] = StateOf(row),
                        ["since"] = TimeOf(row.GetInt64(6)),
                        ["lastSuccess"] = TimeOf(row.GetInt64(3)),
                        ["lastFailure"] = TimeOf(row.GetInt64(4)),
                        ["lastError"] = row.GetString(5),
                    },
                    $"""
                    SELECT name, node, is_failing, succeeded_at, failed_at, error, running_since
                    FROM {_tasks}
                    WHERE life IN ({_members})
                    UNION ALL
                    SELECT '{TaskNames.Backup}', '', 0, 0, 0, '', 0 WHERE {ControllerStore.IsUnhosted(
                        store,
                        TaskNames.Backup
                    )}
                    ORDER BY 1, 2
                    """
                )
                .ConfigureAwait(false),
        ];

    private static string StateOf(DbDataReader row)
    {
        var hasNode = row.GetString(1).Length > 0;
        if (!hasNode)
            return Unhosted;
        var isFailing = row.GetInt32(2) == 1;
        if (isFailing)
            return Failing;
        var isRunning = row.GetInt64(6) > 0;
        if (isRunning)
            return "running";
        var hasSucceeded = row.GetInt64(3) > 0;
        return hasSucceeded ? "ok" : "waiting";
    }

    public static string TimeOf(long unixMs) =>
        unixMs == 0
            ? ""
            : DateTimeOffset
                .FromUnixTimeMilliseconds(unixMs)
                .ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
