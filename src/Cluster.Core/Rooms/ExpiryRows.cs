using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>The SQL of <see cref="RoomExpiry"/>. Times are ticks, as the journal keeps them.</summary>
internal sealed class ExpiryRows(StoreAddress store, StoreReader reader)
{
    private const int RoomsPerRead = 200;
    private const int EventsPerRead = 1_000;

    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _snapshots = store.Table(JournalSchema.Snapshots);

    /// <summary>By the database's clock.</summary>
    public async Task<long> NowAsync() =>
        (
            await reader
                .ReadAsync(new($"SELECT {store.Sql.NowMs}"), row =>
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)).UtcTicks
                )
                .ConfigureAwait(false)
        )[0];

    /// <summary>The next persistence ids, each with its oldest event that is not blanked. Steps through the index, so long histories cost nothing.</summary>
    public Task<List<(string Id, long Seq, long Created)>> FirstOfEachAsync(string after) =>
        reader.ReadAsync(
            new(
                $"""
                WITH RECURSIVE ids(id, number) AS (
                    SELECT (SELECT min(persistence_id) FROM {_journal} WHERE persistence_id > @after), 1
                    UNION ALL
                    SELECT (SELECT min(persistence_id) FROM {_journal} WHERE persistence_id > id), number + 1
                        FROM ids WHERE id IS NOT NULL AND number < {RoomsPerRead})
                SELECT id, j.sequence_number, j.created
                FROM ids LEFT JOIN {_journal} j ON j.ordering = (
                    SELECT ordering FROM {_journal} WHERE persistence_id = id AND NOT (deleted AND manifest = '{RoomWire.Deleted}')
                    ORDER BY sequence_number LIMIT 1)
                WHERE id IS NOT NULL ORDER BY number
                """,
                ("after", after)
            ),
            row =>
                row.IsDBNull(1)
                    ? (row.GetString(0), 0, long.MaxValue)
                    : (row.GetString(0), row.GetInt64(1), row.GetInt64(2))
        );

    /// <summary>A room's newest event, the last of the expired ones that it begins with, and its snapshot.</summary>
    public async Task<(long Head, long LastExpired, long SnapshotSeq, long SnapshotAt)> RangeAsync(
        string id,
        long oldest
    ) =>
        (
            await reader
                .ReadAsync(
                    new(
                        $"""
                        SELECT coalesce((SELECT max(sequence_number) FROM {_journal} WHERE persistence_id = @id), 0),
                            (SELECT sequence_number - 1 FROM {_journal}
                                WHERE persistence_id = @id AND (created >= @oldest OR NOT ({RoomSchema.IsFed(
                            store
                        )})) ORDER BY sequence_number LIMIT 1),
                            coalesce(max(sequence_number), 0), coalesce(max(created), 0)
                        FROM {_snapshots} WHERE persistence_id = @id
                        """,
                        ("id", id),
                        ("oldest", oldest)
                    ),
                    row => (row.GetInt64(0), row.GetInt64(row.IsDBNull(1) ? 0 : 1), row.GetInt64(2), row.GetInt64(3))
                )
                .ConfigureAwait(false)
        )[0];

    /// <exception cref="InvalidDataException">A later release wrote it.</exception>
    public async Task<(long Seq, RoomSnapshot Content)?> SnapshotAsync(string id) =>
        await reader
            .ReadAsync(
                new(
                    $"SELECT sequence_number, manifest, snapshot FROM {_snapshots} WHERE persistence_id = @id ORDER BY sequence_number DESC LIMIT 1",
                    ("id", id)
                ),
                row => (row.GetInt64(0), RoomWire.ReadSnapshot(row.GetString(1), row.GetFieldValue<byte[]>(2)))
            )
            .ConfigureAwait(false)
            is [var found]
            ? found
            : null;

    /// <exception cref="InvalidDataException">A later release wrote one of them.</exception>
    public Task<List<(long Seq, StoredEvent Event)>> EventsAsync(string id, long after, long upTo) =>
        reader.ReadAsync(
            new(
                $"""
                SELECT sequence_number, manifest, message FROM {_journal}
                WHERE persistence_id = @id AND sequence_number > @after AND sequence_number <= @upTo
                ORDER BY sequence_number LIMIT {EventsPerRead}
                """,
                ("id", id),
                ("after", after),
                ("upTo", upTo)
            ),
            row => (row.GetInt64(0), RoomWire.ReadEvent(row.GetString(1), row.GetFieldValue<byte[]>(2)))
        );

    /// <summary>Deletes events that a snapshot holds. The newest one stays, for the room's numbering.</summary>
    public StoreStatement Delete(string id, long upTo) =>
        new(
            $"""
            DELETE FROM {_journal}
            WHERE persistence_id = @id AND sequence_number <= @upTo
            AND sequence_number < (SELECT max(sequence_number) FROM {_journal} WHERE persistence_id = @id) AND {IsSaved}
            """,
            ("id", id),
            ("upTo", upTo)
        );

    /// <summary>Removes who did what from the newest event, and keeps the counts that lists of rooms read there.</summary>
    public StoreStatement Blank(string id, long seq, StoredEvent newest) =>
        new(
            $"""
            UPDATE {_journal} SET deleted = TRUE, manifest = '{RoomWire.Deleted}', message = @message
            WHERE persistence_id = @id AND sequence_number = @upTo AND {IsSaved}
            """,
            ("id", id),
            ("upTo", seq),
            (
                "message",
                RoomWire.Stored(newest with { Event = new DeletedEvent("", 0), Command = default, Mark = 0 }).Bytes
            )
        );

    /// <summary>Checked in the statement itself, since a fail-over of the database may have lost the snapshot.</summary>
    private string IsSaved =>
        $"EXISTS (SELECT 1 FROM {_snapshots} s WHERE s.persistence_id = @id AND s.sequence_number >= @upTo)";
}
