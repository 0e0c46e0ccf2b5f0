using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The table of the sequence numbers at which streamed messages began (<c>seq</c>) and ended (<c>ended</c>). A message
/// is unread for a member whose read position lies between the two.
/// </summary>
/// <remarks>
/// This applies to counts, mentions and missed messages, for the members who joined before the message began. A
/// position that is set afterwards covers the ends that precede the next message. To be sure, a client sends the
/// sequence number of the newest item, or the message's <c>endSeq</c>.
/// </remarks>
internal sealed class StreamEnds(StoreAddress store)
{
    private readonly string _table = store.Table(RoomSchema.StreamEnds);

    public IReadOnlyList<string> Statements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {_table}(
                    room TEXT NOT NULL, ended BIGINT NOT NULL, seq BIGINT NOT NULL,
                    PRIMARY KEY(room, ended)) {store.Sql.StoredInKey}
                """,
        ];

    /// <summary>
    /// The SQL expression for the messages of which the member <c>m</c> has read only the beginning, separated by
    /// spaces.
    /// </summary>
    public string HalfReadOfMember =>
        $"""
            (SELECT coalesce({store.Sql.Concatenate}(CAST(e.seq AS TEXT), ' '), '') FROM {_table} e
                WHERE e.room = m.room AND e.ended > m.read_to AND e.seq <= m.read_to AND e.seq > m.since)
            """;

    /// <summary>Returns the statements that record an end, and drop the room's rows whose events are deleted.</summary>
    public StoreStatement[] Add(string room, long seq, long ended)
    {
        (string, object) id = ("room", RoomJournal.IdOf(room));
        var trim = $"""
            DELETE FROM {_table} WHERE room = @room
                AND ended < (SELECT min(sequence_number) FROM {store.Table(JournalSchema.Journal)}
                    WHERE persistence_id = @room)
            """;
        return
        [
            new(trim, id),
            new(
                $"INSERT INTO {_table}(room, ended, seq) VALUES(@room, @ended, @seq) ON CONFLICT DO NOTHING",
                id,
                ("ended", ended),
                ("seq", seq)
            ),
        ];
    }
}
