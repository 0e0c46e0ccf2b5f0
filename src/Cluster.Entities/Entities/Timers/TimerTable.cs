using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// The table that stores when to wake which entity. The entity's state decides what is due then, so a needless row does
/// no harm.
/// </summary>
/// <remarks>
/// <c>seq</c> is the sequence number of the event that was committed with the row. <c>due</c> is in milliseconds since
/// 1970, by the nodes' clocks.
/// </remarks>
internal sealed class TimerTable(StoreAddress store)
{
    public const string Name = "ac_entity_timer";

    private readonly string _table = store.Table(Name);

    /// <summary>Returns the schema. The unique key serves as the index for finding due rows.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    persistence_id TEXT PRIMARY KEY, kind TEXT NOT NULL, due BIGINT NOT NULL, seq BIGINT NOT NULL,
                    UNIQUE(kind, due, persistence_id))
                """,
        ];

    /// <summary>
    /// Returns the statement that sets a timer in the commit of an event. A time of 0 deletes the row.
    /// </summary>
    public StoreStatement Set(string id, string kind, long seq, long due) =>
        due == 0
            ? new StoreStatement($"DELETE FROM {_table} WHERE persistence_id = @id", ("id", id))
            : new StoreStatement(
                $"""
                INSERT INTO {_table}(persistence_id, kind, due, seq) VALUES(@id, @kind, @due, @seq)
                ON CONFLICT (persistence_id) DO UPDATE SET kind = excluded.kind, due = excluded.due, seq = excluded.seq
                """,
                ("id", id),
                ("kind", kind),
                ("due", due),
                ("seq", seq)
            );

    /// <summary>
    /// Returns the statement that adds a timer's row, or moves its due time earlier. It changes nothing if an event
    /// after <paramref name="seq"/> has written the row. A row that is right is not locked, because that could
    /// deadlock with the commits of timers that fire.
    /// </summary>
    public StoreStatement Ensure(string id, string kind, long seq, long due) =>
        new(
            $"""
            INSERT INTO {_table}(persistence_id, kind, due, seq) SELECT @id, @kind, @due, @seq
            WHERE NOT EXISTS (SELECT 1 FROM {_table} WHERE persistence_id = @id AND (due <= @due OR seq > @seq))
            ON CONFLICT (persistence_id) DO UPDATE SET due = excluded.due
            WHERE {Name}.seq <= excluded.seq AND {Name}.due > excluded.due
            """,
            ("id", id),
            ("kind", kind),
            ("due", due),
            ("seq", seq)
        );

    /// <summary>Reschedules a row, or deletes it for a time of 0, unless a later event has written it since.</summary>
    public StoreStatement Reschedule(string id, long seq, long due) =>
        due == 0
            ? new StoreStatement(
                $"DELETE FROM {_table} WHERE persistence_id = @id AND seq = @seq",
                ("id", id),
                ("seq", seq)
            )
            : new StoreStatement(
                $"UPDATE {_table} SET due = @due WHERE persistence_id = @id AND seq = @seq",
                ("id", id),
                ("seq", seq),
                ("due", due)
            );

    /// <summary>Returns the due rows of a kind of entity, the earliest first.</summary>
    public Task<List<(string Id, long Seq)>> DueAsync(StoreReader reader, string kind, long nowUnixMs, int limit) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT persistence_id, seq FROM {_table}
                WHERE kind = @kind AND due <= @now
                ORDER BY due LIMIT @limit
                """,
                ("kind", kind),
                ("now", nowUnixMs),
                ("limit", limit)
            ),
            row => (row.GetString(0), row.GetInt64(1))
        );
}
