using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Recovers a room as its actor would, for work that runs without the actor. Thread-safe.</summary>
/// <remarks>Calls throw <see cref="InvalidDataException"/> if a newer release wrote a row.</remarks>
internal sealed class RoomReplay(StoreAddress store, StoreReader reader)
{
    private const int EventsPerRead = 1_000;

    /// <summary>Returns a room's memory as of an event, or of its snapshot if that is newer.</summary>
    /// <param name="id">The room's persistence id.</param>
    /// <param name="rules">The room's rules, in their initial state.</param>
    /// <param name="upTo">The last event to replay.</param>
    public async Task<RoomMemory> LoadAsync(string id, IRoomRules rules, long upTo = long.MaxValue)
    {
        var memory = new RoomMemory(rules);
        var newest = new StoreStatement(
            $"""
            SELECT sequence_number, manifest, snapshot FROM {store.Table(JournalSchema.Snapshots)}
            WHERE persistence_id = @id
            ORDER BY sequence_number DESC LIMIT 1
            """,
            ("id", id)
        );
        var snapshots = await reader
            .ReadAsync(newest, row =>
                (row.GetInt64(0), RoomWire.ReadSnapshot(row.GetString(1), row.GetFieldValue<byte[]>(2)))
            )
            .ConfigureAwait(false);
        if (snapshots is [var (snapshotSeq, snapshot)])
            memory.Restore(snapshot, snapshotSeq);
        await foreach (var (seq, stored) in EventsAsync(id, memory.Head, upTo).ConfigureAwait(false))
            memory.Replay(stored, seq);
        return memory;
    }

    /// <summary>Returns the stored events in a range of sequence numbers, including expired ones.</summary>
    public async IAsyncEnumerable<(long Seq, StoredEvent Event)> EventsAsync(string id, long after, long upTo)
    {
        var select = $"""
            SELECT sequence_number, manifest, message FROM {store.Table(JournalSchema.Journal)}
            WHERE persistence_id = @id AND sequence_number > @after AND sequence_number <= @upTo
            ORDER BY sequence_number LIMIT {EventsPerRead}
            """;
        while (after < upTo)
        {
            var page = await reader
                .ReadAsync(new(select, ("id", id), ("after", after), ("upTo", upTo)), row =>
                    (Seq: row.GetInt64(0), EventRow.At(row, 1).Decode())
                )
                .ConfigureAwait(false);
            foreach (var row in page)
                yield return row;
            after = page.Count < EventsPerRead ? upTo : page[^1].Seq;
        }
    }
}
