using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Search;

/// <summary>A message as the journal has it.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Id">Of its room's journal.</param>
/// <param name="Seq">Its sequence number there.</param>
/// <param name="Stored">Null if it is damaged, which must not keep others from being found.</param>
internal readonly record struct MessageRow(long Position, string Id, long Seq, StoredEvent? Stored);

/// <summary>Reads the journal for searches and for the index. Thread-safe. Calls throw <see cref="DbException"/> if the database fails.</summary>
internal sealed class MessageRows(StoreAddress store, StoreReader reader)
{
    private const string IsMessage = $"manifest = '{RoomWire.Message}' AND NOT deleted";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Hands over the messages that meet a condition, until <paramref name="take"/> returns false.</summary>
    public Task<bool> VisitAsync(string conditionAndOrder, (string, object)[] values, Func<MessageRow, bool> take) =>
        reader.RunAsync(
            new StoreStatement(
                $"SELECT ordering, persistence_id, sequence_number, message FROM {_journal} WHERE {IsMessage} AND {conditionAndOrder}",
                values
            ),
            async rows =>
            {
                while (await rows.ReadAsync().ConfigureAwait(false))
                {
                    if (
                        !take(
                            new MessageRow(
                                rows.GetInt64(0),
                                rows.GetString(1),
                                rows.GetInt64(2),
                                Parse(RoomWire.Message, rows, 3)
                            )
                        )
                    )
                        return false;
                }

                return true;
            }
        );

    public Task<long> CountAsync(Segment segment) =>
        NumberAsync(
            $"SELECT count(*) FROM {_journal} WHERE ordering > @after AND ordering <= @last AND {IsMessage}",
            ("after", segment.After),
            ("last", segment.Last)
        );

    /// <summary>The position of the newest row that stays; 0 for none.</summary>
    public Task<long> HeadAsync() => NumberAsync(JournalPositions.Newest(store, RoomJournal.ProbePrefix));

    /// <summary>The position of the first row after another; 0 for none.</summary>
    public Task<long> NextAsync(long after) =>
        NumberAsync($"SELECT min(ordering) FROM {_journal} WHERE ordering > @after", ("after", after));

    /// <summary>The position of a room's first event from a sequence number on; 0 for none.</summary>
    public Task<long> PositionAsync(string id, long seq) =>
        NumberAsync(
            $"SELECT ordering FROM {_journal} WHERE persistence_id = @id AND sequence_number >= @seq ORDER BY sequence_number LIMIT 1",
            ("id", id),
            ("seq", seq)
        );

    /// <summary>The positions of some events of a room, as far as they are still there.</summary>
    public async Task<List<(long Seq, long Position)>> PositionsAsync(string id, IEnumerable<long> seqs)
    {
        List<(long, long)> found = [];
        foreach (var some in seqs.Distinct().Chunk(1_000))
        {
            var sql =
                $"SELECT sequence_number, ordering FROM {_journal} WHERE persistence_id = @id AND sequence_number IN ({string.Join(',', some)})";
            found.AddRange(
                await reader
                    .ReadAsync(new StoreStatement(sql, ("id", id)), row => (row.GetInt64(0), row.GetInt64(1)))
                    .ConfigureAwait(false)
            );
        }

        return found;
    }

    /// <summary>The edits and deletions in a range.</summary>
    public Task<List<(string Id, ChangedEvent? Change)>> ChangesAsync(long after, long last) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT persistence_id, manifest, message FROM {_journal}
                WHERE ordering > @after AND ordering <= @last AND manifest IN ('{RoomWire.Edited}', '{RoomWire.Deleted}') AND NOT deleted
                """,
                ("after", after),
                ("last", last)
            ),
            row => (row.GetString(0), Parse(row.GetString(1), row, 2)?.Event as ChangedEvent)
        );

    private static StoredEvent? Parse(string manifest, DbDataReader row, int column)
    {
        try
        {
            return RoomWire.ReadEvent(manifest, row.GetFieldValue<byte[]>(column));
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }

    private async Task<long> NumberAsync(string sql, params (string, object)[] values) =>
        (
            await reader
                .ReadAsync(new StoreStatement(sql, values), row => row.IsDBNull(0) ? 0 : row.GetInt64(0))
                .ConfigureAwait(false)
        ).FirstOrDefault();
}
