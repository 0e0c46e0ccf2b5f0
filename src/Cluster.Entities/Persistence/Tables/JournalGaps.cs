using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// Queries that find rooms and entities with a gap in their events, or between their snapshot and their events.
/// </summary>
/// <remarks>
/// The queries scan all events. They exclude the application's own actors, which may skip sequence numbers and delete
/// any event.
/// </remarks>
internal static class JournalGaps
{
    /// <summary>
    /// The SQL parameters of <see cref="Query"/>. They exclude the temporary rooms of warm-ups and probes, and deleted
    /// entities.
    /// </summary>
    public static readonly (string, object?)[] Parameters = [("warmUp", "room/\u0001%"), JournalSchema.Tombstone];

    /// <summary>
    /// Returns the query for the histories with gaps. Its columns are the persistence id, the lowest and highest
    /// sequence number, the number of events, the sequence number of the snapshot, and the number of missing events.
    /// </summary>
    /// <remarks>Retention deletes the events that a room's snapshot covers, but an entity keeps them.</remarks>
    public static string Query(StoreAddress store)
    {
        var journal = store.Table(JournalSchema.Journal);
        var snapshots = store.Table(JournalSchema.Snapshots);
        var greatest = store.Sql.Greatest;
        return $"""
            WITH kept AS (
                SELECT persistence_id AS id, min(sequence_number) AS low, max(sequence_number) AS high,
                    count(DISTINCT sequence_number) AS events, 0 AS saved
                FROM {journal} GROUP BY 1
                UNION ALL SELECT persistence_id, 0, 0, 0, max(sequence_number) FROM {snapshots} GROUP BY 1),
            histories AS (
                SELECT id, max(low) AS low, max(high) AS high, max(events) AS events, max(saved) AS saved FROM kept
                WHERE (id LIKE 'room/%' OR id LIKE 'private/%' OR id LIKE 'direct/%' OR id LIKE 'conference/%'
                    OR id LIKE 'entity/%') AND id NOT LIKE @warmUp
                GROUP BY id),
            counted AS (
                SELECT id, low, high, events, saved, CASE
                    WHEN id LIKE 'entity/%' OR events = 0 THEN {greatest}(high, saved) - events
                    ELSE {greatest}(high, saved) - low + 1 - events + {greatest}(low - saved - 1, 0) END AS lost
                FROM histories)
            SELECT id, low, high, events, saved, lost FROM counted
            WHERE lost > 0 AND (id NOT LIKE 'entity/%' OR coalesce((
                SELECT manifest = '{JournalSchema.EntityEventManifest}' AND NOT ({JournalSchema.IsTombstone})
                FROM {journal} WHERE persistence_id = id AND sequence_number = high LIMIT 1), events = 0))
            """;
    }

    /// <summary>Returns the total number of events that are missing.</summary>
    public static Task<long> LostEventsAsync(StoreSession db, StoreAddress store) =>
        db.CountAsync($"SELECT CAST(coalesce(sum(lost), 0) AS BIGINT) FROM ({Query(store)}) gaps", Parameters);
}
