using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Events;

/// <summary>The newest events, and by which channels they were told: a bit for each.</summary>
internal sealed class EventTable(StoreAddress store, StoreSession db)
{
    private const string Name = "ac_event";
    private const int Kept = 10_000;

    private readonly string _table = store.Table(Name);

    /// <remarks>The index is a constraint: on PostgreSQL even CREATE INDEX IF NOT EXISTS holds up writers, for as long as a node starts.</remarks>
    public static string Statement(StoreAddress store) =>
        $"""
            CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                id TEXT PRIMARY KEY, at BIGINT NOT NULL, kind TEXT NOT NULL, node TEXT NOT NULL, said TEXT NOT NULL, inputs TEXT NOT NULL, told INTEGER NOT NULL, UNIQUE(at, id))
            """;

    public Task<int> AddAsync(ClusterEvent happened) =>
        db.RunAsync(
            $"INSERT INTO {_table} VALUES(@id, {store.Sql.NowMs}, @kind, @node, @said, @inputs, 0) ON CONFLICT DO NOTHING",
            ("id", happened.Id),
            ("kind", happened.Kind),
            ("node", happened.Node),
            ("said", OneLine.Of(happened.Text)),
            ("inputs", OneLine.Of(happened.Inputs))
        );

    public Task<int> TrimAsync() =>
        db.RunAsync(
            $"DELETE FROM {_table} WHERE at < (SELECT at FROM {_table} ORDER BY at DESC LIMIT 1 OFFSET {Kept})"
        );

    public Task<List<ClusterEvent>> NewestAsync(int most, IEnumerable<string> kinds) =>
        ReadAsync(kinds, $"ORDER BY at DESC, id DESC LIMIT {most}");

    /// <summary>The oldest first.</summary>
    public Task<List<ClusterEvent>> UntoldAsync(int channel, IEnumerable<string> kinds, TimeSpan within, int most) =>
        ReadAsync(
            kinds,
            $"AND (told & {channel}) = 0 AND at > {store.Sql.NowMs} - {(long)within.TotalMilliseconds} ORDER BY at, id LIMIT {most}"
        );

    public Task<int> ToldAsync(int channel, IEnumerable<ClusterEvent> events) =>
        db.RunAsync(
            $"UPDATE {_table} SET told = told | {channel} WHERE {store.Sql.Among("id", "ids")}",
            ("ids", store.Sql.List(events.Select(e => e.Id)))
        );

    private Task<List<ClusterEvent>> ReadAsync(IEnumerable<string> kinds, string rest) =>
        db.ReadAsync(
            row => new ClusterEvent(row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3))
            {
                At = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)),
                Inputs = row.GetString(5),
            },
            $"SELECT id, kind, node, said, at, inputs FROM {_table} WHERE {store.Sql.Among("kind", "kinds")} {rest}",
            ("kinds", store.Sql.List(kinds))
        );
}
