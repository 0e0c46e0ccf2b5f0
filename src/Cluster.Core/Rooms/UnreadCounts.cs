using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Looks at unread messages, to leave out the user's own and deleted ones. Thread-safe.</summary>
/// <remarks>It reads the newest events of the most active rooms only. Beyond those, every message counts as unread.</remarks>
internal sealed class UnreadCounts(StoreAddress store, StoreReader reader, Func<long> oldest)
{
    private const int EventsPerRoomMin = 200;
    private const int EventsMax = 5_000;

    /// <summary>How many of its newest events each of the first rooms gets. Long rooms share what short ones leave.</summary>
    /// <param name="lengths">The events in question of each room, the most active room first.</param>
    public static List<long> WindowOf(IReadOnlyList<long> lengths)
    {
        var byIsLong = lengths.ToLookup(length => length > EventsPerRoomMin);
        var perRoom = Math.Max(EventsPerRoomMin, (EventsMax - byIsLong[false].Sum()) / Math.Max(1, byIsLong[true].Count()));
        var events = 0L;
        return [.. lengths.Select(length => Math.Min(length, perRoom)).TakeWhile(length => (events += length) <= EventsMax)];
    }

    /// <summary>The same rooms with their counts.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<OwnRoom>> WithCountsAsync(string user, List<OwnRoom> rooms)
    {
        var unread = rooms.FindAll(room => room.Unread > 0);
        var window = WindowOf(unread.ConvertAll(room => room.Head - room.Read));
        var read = unread.Zip(window, (room, events) => room with { Read = room.Head - events }).ToList();
        if (read.Count == 0) return rooms;

        var ignored = (await MessagesAsync(read).ConfigureAwait(false))
            .Where(message => message.IsDeleted || message.User == user)
            .CountBy(message => RoomJournal.RoomOf(message.Id))
            .ToDictionary();
        return rooms.ConvertAll(room => room with { Unread = Math.Max(0, room.Unread - ignored.GetValueOrDefault(room.Room)) });
    }

    private Task<List<(string Id, string User, bool IsDeleted)>> MessagesAsync(List<OwnRoom> rooms) => reader.ReadAsync(
        new StoreStatement(
            $"""
            WITH wanted(id, after_seq, head) AS (VALUES {string.Join(", ", rooms.Select((room, i) => $"(@room{i}, {room.Read}, {room.Head})"))})
            SELECT id, message FROM wanted CROSS JOIN {store.Table(JournalSchema.Journal)}
            WHERE persistence_id = id AND sequence_number > after_seq AND sequence_number <= head
                AND manifest = '{RoomWire.Message}' AND created >= @oldest
            """,
            [.. rooms.Select((room, i) => ($"room{i}", (object)RoomJournal.IdOf(room.Room))), ("oldest", oldest())]),
        row =>
        {
            var said = (SaidEvent)RoomWire.ReadEvent(RoomWire.Message, row.GetFieldValue<byte[]>(1)).Event;
            return (row.GetString(0), said.User, said.IsDeleted);
        });
}
