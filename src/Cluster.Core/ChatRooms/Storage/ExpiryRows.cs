using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>The SQL of <see cref="RoomExpiry"/>. Times are ticks, as the journal keeps them.</summary>
internal sealed class ExpiryRows(StoreAddress store, StoreReader reader)
{
    private const int RoomsPerRead = 200;

    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _snapshots = store.Table(JournalSchema.Snapshots);

    /// <summary>Returns the current time by the database's clock.</summary>
    public async Task<long> NowAsync()
    {
        var times = await reader
            .ReadAsync(new($"SELECT {store.Sql.NowMs}"), row =>
                DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)).UtcTicks
            )
            .ConfigureAwait(false);
        return times[0];
    }

    /// <summary>
    /// Returns the next persistence ids, each with the sequence number and time of its oldest event that
    /// <see cref="Blank"/> has not replaced. If an id has no such event, these are 0 and <see cref="long.MaxValue"/>.
    /// </summary>
    public Task<List<(string Id, long Seq, long Created)>> FirstOfEachAsync(string after) =>
        reader.ReadAsync(
            new(
                $"""
                {JournalSchema.WithIds(_journal, RoomsPerRead)}
                SELECT id, j.sequence_number, j.created
                FROM ids LEFT JOIN {_journal} j ON j.ordering = (
                    SELECT ordering FROM {_journal}
                    WHERE persistence_id = id AND NOT (deleted AND manifest = '{RoomWire.Deleted}')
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

    /// <summary>
    /// Returns the sequence number of a room's newest event; the sequence number up to which all events are older than
    /// <paramref name="oldest"/> and were processed by the feed handlers; and the sequence number and time of the
    /// room's snapshot, which are 0 if it has none.
    /// </summary>
    public async Task<(long Head, long LastExpired, long SnapshotSeq, long SnapshotAt)> RangeAsync(
        string id,
        long oldest
    )
    {
        var statement = new StoreStatement(
            $"""
            SELECT coalesce((SELECT max(sequence_number) FROM {_journal} WHERE persistence_id = @id), 0),
                (SELECT sequence_number - 1 FROM {_journal}
                    WHERE persistence_id = @id AND (created >= @oldest OR NOT ({FeedCursorTable.HaveProcessed(store)}))
                    ORDER BY sequence_number LIMIT 1),
                coalesce(max(sequence_number), 0), coalesce(max(created), 0)
            FROM {_snapshots} WHERE persistence_id = @id
            """,
            ("id", id),
            ("oldest", oldest)
        );
        // If no event has to stay, the second column is null, and the newest event is the last expired one.
        var ranges = await reader
            .ReadAsync(statement, row =>
                (row.GetInt64(0), row.GetInt64(row.IsDBNull(1) ? 0 : 1), row.GetInt64(2), row.GetInt64(3))
            )
            .ConfigureAwait(false);
        return ranges[0];
    }

    /// <summary>
    /// Deletes events that a snapshot covers. The newest event stays, so that the room's numbering continues.
    /// </summary>
    public StoreStatement Delete(string id, long upTo) =>
        new(
            $"""
            DELETE FROM {_journal}
            WHERE persistence_id = @id AND sequence_number <= @upTo
            AND sequence_number < (SELECT max(sequence_number) FROM {_journal} WHERE persistence_id = @id)
            AND {IsSaved}
            """,
            ("id", id),
            ("upTo", upTo)
        );

    /// <summary>
    /// Replaces the newest event by an empty one without user or content. It keeps the counts that lists of rooms read
    /// from that row.
    /// </summary>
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
                RoomWire
                    .Serialize(newest with { Event = new DeletedEvent("", 0), Command = default, Fingerprint = 0 })
                    .Bytes
            )
        );

    /// <summary>
    /// The SQL condition that a snapshot covers the events. It is checked in the statement itself, since a failover of
    /// the database may have lost the snapshot.
    /// </summary>
    private string IsSaved =>
        $"EXISTS (SELECT 1 FROM {_snapshots} s WHERE s.persistence_id = @id AND s.sequence_number >= @upTo)";
}
