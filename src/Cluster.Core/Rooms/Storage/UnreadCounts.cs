using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Rooms;

/// <summary>
/// Corrects unread counts, which come from the rooms' message counters, by subtracting the user's own and deleted
/// messages. Thread-safe.
/// </summary>
/// <remarks>
/// The database finds those messages by searching their serialized bytes, so other messages are neither transferred nor
/// parsed. It searches only the newest events of the most active rooms. Beyond those, every message counts as unread.
/// </remarks>
internal sealed class UnreadCounts(StoreAddress store, StoreReader reader, Func<long> oldestKeptTicks)
{
    /// <summary>
    /// In a room that is searched at all, at least this many of the newest unread events are covered.
    /// </summary>
    private const int EventsPerRoomMin = 200;

    /// <summary>The maximum number of events that one query searches, over all rooms.</summary>
    private const int EventsMax = 5_000;

    private static readonly byte[] s_deleted = new Wire.RoomEvent { Deleted = true }.ToByteArray();

    /// <summary>
    /// The SQL condition that the journal row <c>j</c> is in the range that the key <c>k</c> selects: in the room
    /// <c>id</c>, after the sequence number <c>number1</c> and up to <c>number2</c>.
    /// </summary>
    private const string IsInSpan =
        "j.persistence_id = k.id AND j.sequence_number > k.number1 AND j.sequence_number <= k.number2";

    // Other fields may contain the same bytes, so the rows that match are parsed to make sure.
    private readonly string _candidatesSql = $"""
        SELECT k.id, j.message FROM {store.Sql.KeyRows} k
        {store.Sql.LookUp(store.Table(JournalSchema.Journal), "j", IsInSpan)}
        WHERE j.manifest = '{RoomWire.Message}' AND j.created >= @oldest
            AND ({store.Sql.HasBytes("j.message", "author")} OR {store.Sql.HasBytes("j.message", "deleted")})
        """;

    /// <summary>Returns whether a message after a user's read position counts as unread.</summary>
    public static bool Counts(SaidEvent message, string user) => !message.IsDeleted && message.User != user;

    /// <summary>
    /// Divides the budget of <see cref="EventsMax"/> events among rooms, and returns how many of the newest events are
    /// searched in each. A room with few candidates is covered completely, and the other rooms share the rest equally.
    /// The result is shorter than <paramref name="lengths"/> if the budget runs out.
    /// </summary>
    /// <param name="lengths">The number of candidate events in each room, the most active room first.</param>
    public static List<long> WindowOf(IReadOnlyList<long> lengths)
    {
        var eventsInShortRooms = lengths.Where(length => length <= EventsPerRoomMin).Sum();
        var longRooms = lengths.Count(length => length > EventsPerRoomMin);
        var perRoom = Math.Max(EventsPerRoomMin, (EventsMax - eventsInShortRooms) / Math.Max(1, longRooms));
        var events = 0L;
        return
        [
            .. lengths.Select(length => Math.Min(length, perRoom)).TakeWhile(length => (events += length) <= EventsMax),
        ];
    }

    /// <summary>Returns the same rooms with corrected unread counts.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<OwnRoom>> WithCountsAsync(string user, List<OwnRoom> rooms)
    {
        var unread = rooms.FindAll(room => room.Unread > 0);
        var window = WindowOf(unread.ConvertAll(room => room.Head - room.Read));
        var spans = unread
            .Zip(window, (room, events) => new QueryKey(RoomJournal.IdOf(room.Room), room.Head - events, room.Head))
            .ToList();
        if (spans.Count == 0)
            return rooms;

        var author = new Wire.RoomEvent { User = user }.ToByteArray();
        (string, object)[] values =
        [
            .. store.Sql.Keys(spans),
            ("oldest", oldestKeptTicks()),
            ("author", author),
            ("deleted", s_deleted),
        ];
        var candidates = await reader
            .ReadAsync(new StoreStatement(_candidatesSql, values) { IsLookup = true }, row =>
                (Id: row.GetString(0), Message: (SaidEvent)EventRow.At(row, RoomWire.Message, 1).Decode().Event)
            )
            .ConfigureAwait(false);
        var ignored = candidates
            .Where(found => !Counts(found.Message, user))
            .CountBy(found => RoomJournal.RoomOf(found.Id))
            .ToDictionary();
        return rooms.ConvertAll(room =>
            room with
            {
                Unread = Math.Max(0, room.Unread - ignored.GetValueOrDefault(room.Room)),
            }
        );
    }
}
