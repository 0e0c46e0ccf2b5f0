using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>A message's row in the journal.</summary>
/// <param name="Position">The row's position, which is its <c>ordering</c> column.</param>
/// <param name="Id">The persistence id of the room.</param>
/// <param name="Seq">The message's sequence number in the room.</param>
/// <param name="Stored">
/// The event, or null if it is damaged. A damaged row must not keep other messages from being found.
/// </param>
internal readonly record struct MessageRow(long Position, string Id, long Seq, StoredEvent? Stored);

/// <summary>
/// Reads the journal for searches and for the index. Thread-safe. Calls throw <see cref="DbException"/> if the database
/// fails.
/// </summary>
internal sealed class MessageRows(StoreAddress store, StoreReader reader)
{
    private const string IsMessage = $"manifest = '{RoomWire.Message}' AND NOT deleted";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>
    /// Passes each message that meets an SQL condition to <paramref name="take"/>, which returns false to stop. Returns
    /// false if it was stopped, and true if the rows ran out.
    /// </summary>
    public Task<bool> VisitAsync(string conditionAndOrder, (string, object)[] values, Func<MessageRow, bool> take) =>
        reader.RunAsync(
            new StoreStatement(
                $"""
                SELECT ordering, persistence_id, sequence_number, message FROM {_journal}
                WHERE {IsMessage} AND {conditionAndOrder}
                """,
                values
            ),
            async rows =>
            {
                while (await rows.ReadAsync().ConfigureAwait(false))
                {
                    var row = new MessageRow(
                        rows.GetInt64(0),
                        rows.GetString(1),
                        rows.GetInt64(2),
                        EventRow.At(rows, RoomWire.Message, 3).DecodeUnlessDamaged()
                    );
                    if (!take(row))
                        return false;
                }

                return true;
            }
        );

    /// <summary>Counts the messages that the journal currently has in a segment's range.</summary>
    public Task<long> CountAsync(Segment segment) =>
        ReadNumberAsync(
            $"SELECT count(*) FROM {_journal} WHERE ordering > @after AND ordering <= @last AND {IsMessage}",
            ("after", segment.After),
            ("last", segment.Last)
        );

    /// <summary>
    /// Returns the position of the newest row, or 0 if there is none. It ignores the rows that a starting node writes
    /// and deletes again as a readiness probe.
    /// </summary>
    public Task<long> HeadAsync() => ReadNumberAsync(JournalPositions.Newest(store, RoomJournal.ProbePrefix));

    /// <summary>Returns the position of the first row after the given position, or 0 if there is none.</summary>
    public Task<long> NextAsync(long after) =>
        ReadNumberAsync($"SELECT min(ordering) FROM {_journal} WHERE ordering > @after", ("after", after));

    /// <summary>
    /// Returns the position of a room's first event with at least the given sequence number, or 0 if there is none.
    /// </summary>
    public Task<long> PositionAsync(string id, long seq) =>
        ReadNumberAsync(
            $"""
            SELECT ordering FROM {_journal}
            WHERE persistence_id = @id AND sequence_number >= @seq
            ORDER BY sequence_number LIMIT 1
            """,
            ("id", id),
            ("seq", seq)
        );

    /// <summary>Returns the positions of those of a room's events that still exist.</summary>
    public async Task<List<(long Seq, long Position)>> PositionsAsync(string id, IEnumerable<long> seqs)
    {
        List<(long, long)> found = [];
        foreach (var batch in seqs.Distinct().Chunk(1_000))
        {
            var sql = $"""
                SELECT sequence_number, ordering FROM {_journal}
                WHERE persistence_id = @id AND sequence_number IN ({string.Join(',', batch)})
                """;
            found.AddRange(
                await reader
                    .ReadAsync(new StoreStatement(sql, ("id", id)), row => (row.GetInt64(0), row.GetInt64(1)))
                    .ConfigureAwait(false)
            );
        }

        return found;
    }

    /// <summary>Reads the edits and deletions in a range of positions. The change is null for a damaged row.</summary>
    public Task<List<(string Id, ChangedEvent? Change)>> ChangesAsync(long after, long last) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT persistence_id, manifest, message FROM {_journal}
                WHERE ordering > @after AND ordering <= @last
                    AND manifest IN ('{RoomWire.Edited}', '{RoomWire.Deleted}') AND NOT deleted
                """,
                ("after", after),
                ("last", last)
            ),
            row => (row.GetString(0), EventRow.At(row, 1).DecodeUnlessDamaged()?.Event as ChangedEvent)
        );

    private async Task<long> ReadNumberAsync(string sql, params (string, object)[] values) =>
        (
            await reader
                .ReadAsync(new StoreStatement(sql, values), row => row.IsDBNull(0) ? 0 : row.GetInt64(0))
                .ConfigureAwait(false)
        ).FirstOrDefault();
}
