using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The table of the rooms whose readable history does not begin where their kind says: those that share it, and those
/// whose name had a deleted room.
/// </summary>
/// <remarks>
/// <c>reads_from</c> is <see cref="OwnRoom.ReadsFrom"/>, and <c>deleted_seq</c> the last tombstone. <c>deleted_at</c> is
/// its time in Unix milliseconds until <see cref="RoomPurge"/> has finished, and then 0.
/// </remarks>
internal sealed class RoomStarts(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_room_start";

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    room TEXT PRIMARY KEY, reads_from BIGINT NOT NULL,
                    deleted_seq BIGINT NOT NULL, deleted_at BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {Name}_due ON {store.Table(Name)}(deleted_at) WHERE deleted_at > 0",
        ];

    /// <summary>Returns the SQL expression for <see cref="OwnRoom.ReadsFrom"/> of the member <c>m</c>.</summary>
    public static string ReadsFromOfMember(StoreAddress store) =>
        $"coalesce((SELECT reads_from FROM {store.Table(Name)} s WHERE s.room = m.room), 0)";

    /// <summary>Returns the statement for the commit that creates a room with shared history.</summary>
    public StoreStatement Share(string room, long seq) =>
        new(
            $"""
            INSERT INTO {_table}(room, reads_from, deleted_seq, deleted_at)
            VALUES(@room, @seq, 0, 0)
            ON CONFLICT (room) DO UPDATE SET reads_from = @seq
            """,
            ("room", RoomJournal.IdOf(room)),
            ("seq", seq)
        );

    /// <summary>
    /// Returns the statements for a tombstone's commit. With its snapshot, no later recovery needs the earlier events.
    /// </summary>
    public IEnumerable<StoreStatement> WithTombstone(string room, long seq, RoomSnapshot empty, long nowUnixMs)
    {
        var id = RoomJournal.IdOf(room);
        var snapshots = new SnapshotRows(store);
        string[] tables =
        [
            RoomSchema.Titles,
            RoomSchema.Data,
            DraftTable.Name,
            NotifyChoices.Name,
            NotifyCommands.Name,
        ];
        var record = $"""
            INSERT INTO {_table}(room, reads_from, deleted_seq, deleted_at) VALUES(@room, @from, @seq, @now)
            ON CONFLICT (room) DO UPDATE SET reads_from = @from, deleted_seq = @seq, deleted_at = @now
            """;
        var readsFrom = RoomKey.KindOf(room) == RoomKind.Public ? seq + 1 : 0;
        return
        [
            .. tables.Select(table => new StoreStatement(
                $"DELETE FROM {store.Table(table)} WHERE room = @room",
                ("room", id)
            )),
            .. snapshots.Delete(id, 0, seq, DateTime.MinValue, DateTime.MaxValue),
            .. snapshots.Save(id, seq, DateTime.UnixEpoch.AddMilliseconds(nowUnixMs), RoomWire.Serialize(empty)),
            new(record, ("room", id), ("from", readsFrom), ("seq", seq), ("now", nowUnixMs)),
        ];
    }

    /// <summary>Returns the last tombstone of a room's name; 0 for none.</summary>
    public async Task<long> DeletedSeqAsync(string room)
    {
        var select = new StoreStatement(
            $"SELECT deleted_seq FROM {_table} WHERE room = @room",
            ("room", RoomJournal.IdOf(room))
        );
        return (await reader.ReadAsync(select, row => row.GetInt64(0)).ConfigureAwait(false)).FirstOrDefault();
    }
}
