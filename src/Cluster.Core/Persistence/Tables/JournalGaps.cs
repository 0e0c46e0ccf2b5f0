using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Queries that find rooms with a gap in their events, or between their snapshot and their events.</summary>
/// <remarks>
/// The queries scan all events. They exclude the application's own actors, which may skip sequence numbers and delete
/// any event.
/// </remarks>
internal static class JournalGaps
{
    /// <summary>
    /// The SQL parameter that the query of <see cref="Rooms"/> needs. It excludes the temporary rooms of warm-ups and
    /// probes.
    /// </summary>
    public static readonly (string, object?) WarmUpParameter = ("warmUp", "room/\u0001%");

    /// <summary>
    /// Returns the query for the rooms with gaps. Its columns are the persistence id, the lowest and highest sequence
    /// number, the number of events, and the sequence number of the snapshot.
    /// </summary>
    public static string Rooms(StoreAddress store)
    {
        var journal = store.Table(JournalSchema.Journal);
        var snapshots = store.Table(JournalSchema.Snapshots);
        return $"""
            SELECT id, max(low) AS low, max(high) AS high, max(events) AS events, max(saved) AS saved FROM (
                SELECT persistence_id AS id, min(sequence_number) AS low, max(sequence_number) AS high,
                    count(DISTINCT sequence_number) AS events, 0 AS saved
                FROM {journal} GROUP BY 1
                UNION ALL SELECT persistence_id, 0, 0, 0, max(sequence_number) FROM {snapshots} GROUP BY 1) kept
            WHERE (id LIKE 'room/%' OR id LIKE 'private/%' OR id LIKE 'direct/%' OR id LIKE 'conference/%')
                AND id NOT LIKE @warmUp
            GROUP BY id
            HAVING max(kept.events) <> max(kept.high) - max(kept.low) + 1 OR max(kept.saved) > max(kept.high)
                OR max(kept.low) > max(kept.saved) + 1
            """;
    }

    /// <summary>Returns the total number of events that are missing from the rooms with gaps.</summary>
    public static Task<long> LostEventsAsync(StoreSession db, StoreAddress store) =>
        db.CountAsync(
            $"""
            SELECT CAST(coalesce(sum(
                CASE WHEN events = 0 THEN 0 ELSE high - low + 1 - events END
                + {store.Sql.Greatest}(saved - high, 0) + {store.Sql.Greatest}(low - saved - 1, 0)), 0) AS BIGINT)
            FROM ({Rooms(store)}) gaps
            """,
            WarmUpParameter
        );
}
