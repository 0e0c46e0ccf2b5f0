using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Events;

/// <summary>The table of the cluster's event log, which keeps the newest events.</summary>
/// <remarks>
/// The column <c>said</c> is the event's text, and <c>inputs</c> the observations on which a decision was based. The
/// column <c>told</c> has one bit for each notification channel that has delivered the event.
/// </remarks>
internal sealed class EventTable(StoreAddress store, StoreSession db)
{
    private const string Name = "ac_event";
    private const int EventsKept = 10_000;

    private readonly string _table = store.Table(Name);

    /// <summary>Returns the statement that creates the table.</summary>
    /// <remarks>
    /// The index is declared as a UNIQUE constraint. On PostgreSQL, a separate CREATE INDEX IF NOT EXISTS would lock
    /// the table even if the index exists, and so block writers until the starting node's transaction ends.
    /// </remarks>
    public static string Statement(StoreAddress store) =>
        $"""
            CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                id TEXT PRIMARY KEY, at BIGINT NOT NULL, kind TEXT NOT NULL, node TEXT NOT NULL, said TEXT NOT NULL,
                inputs TEXT NOT NULL, told INTEGER NOT NULL, UNIQUE(at, id))
            """;

    /// <summary>Stores an event, unless one with the same id exists.</summary>
    public Task<int> AddAsync(ClusterEvent clusterEvent) =>
        db.RunAsync(
            $"""
            INSERT INTO {_table}(id, at, kind, node, said, inputs, told)
            VALUES(@id, {store.Sql.NowMs}, @kind, @node, @said, @inputs, 0)
            ON CONFLICT DO NOTHING
            """,
            ("id", clusterEvent.Id),
            ("kind", clusterEvent.Kind),
            ("node", clusterEvent.Node),
            ("said", OneLine.Sanitize(clusterEvent.Text)),
            ("inputs", OneLine.Sanitize(clusterEvent.Inputs))
        );

    /// <summary>Deletes all but the newest events.</summary>
    public Task<int> TrimAsync() =>
        db.RunAsync(
            $"DELETE FROM {_table} WHERE at < (SELECT at FROM {_table} ORDER BY at DESC LIMIT 1 OFFSET {EventsKept})"
        );

    public Task<List<ClusterEvent>> ReadNewestAsync(int limit, IEnumerable<string> kinds) =>
        ReadAsync(kinds, $"ORDER BY at DESC, id DESC LIMIT {limit}");

    /// <summary>
    /// Returns the recent events that a channel, given as its bit, has not delivered yet, the oldest first.
    /// </summary>
    public Task<List<ClusterEvent>> ReadUndeliveredAsync(
        int channel,
        IEnumerable<string> kinds,
        TimeSpan maxAge,
        int limit
    ) =>
        ReadAsync(
            kinds,
            $"""
            AND (told & {channel}) = 0 AND at > {store.Sql.NowMs} - {(long)maxAge.TotalMilliseconds}
            ORDER BY at, id LIMIT {limit}
            """
        );

    /// <summary>Records that a channel, given as its bit, has delivered the events.</summary>
    public Task<int> MarkDeliveredAsync(int channel, IEnumerable<ClusterEvent> events) =>
        db.RunAsync(
            $"UPDATE {_table} SET told = told | {channel} WHERE {store.Sql.Among("id", "ids")}",
            ("ids", store.Sql.List(events.Select(e => e.Id)))
        );

    private Task<List<ClusterEvent>> ReadAsync(IEnumerable<string> kinds, string sqlSuffix) =>
        db.ReadAsync(
            row => new ClusterEvent(row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3))
            {
                At = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)),
                Inputs = row.GetString(5),
            },
            "SELECT id, kind, node, said, at, "
                + $"inputs FROM {_table} WHERE {store.Sql.Among("kind", "kinds")} {sqlSuffix}",
            ("kinds", store.Sql.List(kinds))
        );
}
