using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Queries for rooms with a hole in their history, or with a snapshot that their journal does not meet.</summary>
/// <remarks>They read all events. They leave out a program's own actors, which may skip a number, and delete what they like.</remarks>
internal static class JournalGaps
{
    /// <summary>The parameter of <see cref="Rooms"/>.</summary>
    public static readonly (string, object?) Rehearsal = ("rehearsal", "room/\u0001%");

    /// <summary>Each room's id, its lowest and highest event, how many it has, and up to which its snapshot holds them.</summary>
    public static string Rooms(StoreAddress store) =>
        $"""
            SELECT id, max(low) AS low, max(high) AS high, max(events) AS events, max(saved) AS saved FROM (
                SELECT persistence_id AS id, min(sequence_number) AS low, max(sequence_number) AS high,
                    count(DISTINCT sequence_number) AS events, 0 AS saved
                FROM {store.Table(JournalSchema.Journal)} GROUP BY 1
                UNION ALL SELECT persistence_id, 0, 0, 0, max(sequence_number) FROM {store.Table(
                JournalSchema.Snapshots
            )} GROUP BY 1) kept
            WHERE (id LIKE 'room/%' OR id LIKE 'private/%' OR id LIKE 'direct/%' OR id LIKE 'conference/%') AND id NOT LIKE @rehearsal
            GROUP BY id
            HAVING max(kept.events) <> max(kept.high) - max(kept.low) + 1 OR max(kept.saved) > max(kept.high)
                OR max(kept.low) > max(kept.saved) + 1
            """;

    /// <summary>How many events those rooms lack in all.</summary>
    public static Task<long> LostEventsAsync(StoreSession db, StoreAddress store) =>
        db.CountAsync(
            $"""
            SELECT CAST(coalesce(sum(
                CASE WHEN events = 0 THEN 0 ELSE high - low + 1 - events END
                + {store.Sql.Greatest}(saved - high, 0) + {store.Sql.Greatest}(low - saved - 1, 0)), 0) AS BIGINT)
            FROM ({Rooms(store)}) gaps
            """,
            Rehearsal
        );
}
