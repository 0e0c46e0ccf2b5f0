using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Who is in which room, from the store: no room is woken for it. Thread-safe.</summary>
internal sealed class OwnRooms
{
    /// <summary>Most rooms in one page.</summary>
    public const int RoomsMax = 1_000;

    /// <summary>Most rooms of one user that a search covers.</summary>
    public const int SearchedMax = 10_000;

    private readonly StoreReader _reader;
    private readonly Func<long> _oldest;
    private readonly string _rooms;
    private readonly string _members;
    private readonly string _joined;

    public OwnRooms(StoreAddress store, StoreReader reader, Func<long> oldest)
    {
        _oldest = oldest;
        _reader = reader;
        var (members, journal) = (store.Table(RoomSchema.Members), store.Table(JournalSchema.Journal));
        _rooms = $"""
            SELECT m.room, m.since, m.role, m.read_to, t.title, h.sequence_number, h.manifest, h.message, r.sequence_number, r.manifest, r.message, d.type
            FROM {members} m LEFT JOIN {store.Table(RoomSchema.Titles)} t ON t.room = m.room
            LEFT JOIN {store.Table(RoomSchema.Data)} d ON d.room = m.room
            LEFT JOIN {journal} h ON h.persistence_id = m.room AND h.sequence_number = (SELECT max(sequence_number) FROM {journal} WHERE persistence_id = m.room)
            LEFT JOIN {journal} r ON r.persistence_id = m.room AND r.sequence_number = (
                SELECT sequence_number FROM {journal} WHERE persistence_id = m.room AND sequence_number >= m.read_to AND created >= @oldest
                ORDER BY sequence_number LIMIT 1)
            LEFT JOIN {store.Table(RoomSchema.Hidden)} x ON x.user_name = m.user_name AND x.room = m.room
            WHERE m.user_name = @user AND (@withHidden OR x.up_to IS NULL OR x.up_to < h.sequence_number)
            ORDER BY m.since > 0 DESC, h.created DESC, m.room LIMIT {RoomsMax + 1} OFFSET @skip
            """;
        _joined = $"SELECT room, since FROM {members} WHERE user_name = @user AND since > 0 LIMIT {SearchedMax}";
        _members = $"SELECT user_name, since, role FROM {members} WHERE room = @room AND (since = 0) = @invited AND user_name > @behind ORDER BY user_name LIMIT @limit";
    }

    /// <summary>A person's rooms and conferences, and those that they are invited to.</summary>
    /// <returns>Memberships first, so that invitations never displace them, each by activity. One more than a page if there are more.</returns>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<OwnRoom>> OfAsync(string user, long skip = 0, bool withHidden = false) =>
        _reader.ReadAsync(new StoreStatement(_rooms, ("user", user), ("oldest", _oldest()), ("skip", skip), ("withHidden", withHidden)), Room);

    /// <summary>The chat rooms of which a user is a member, by the ids of their journals, each with the first event that the user may read.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<Dictionary<string, long>> ReadableAsync(string user)
    {
        var rows = await _reader.ReadAsync(new StoreStatement(_joined, ("user", user)), row => (Id: row.GetString(0), Since: row.GetInt64(1))).ConfigureAwait(false);
        return rows.Select(row => (row.Id, Access: RoomAccess.Of(new OwnRoom(RoomJournal.RoomOf(row.Id), row.Since, RoomRole.Member))))
            .Where(room => room.Access.IsMember)
            .ToDictionary(room => room.Id, room => room.Access.From);
    }

    /// <summary>Members of a room, or those invited to it, behind a name, by name.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<RoomMember>> MembersAsync(string room, string behind, int limit, bool invited = false) => _reader.ReadAsync(
        new StoreStatement(_members, ("room", RoomJournal.IdOf(room)), ("behind", behind), ("limit", limit), ("invited", invited)),
        row => new RoomMember(row.GetString(0), row.GetInt64(1), (RoomRole)row.GetInt32(2)));

    private static OwnRoom Room(DbDataReader row)
    {
        var room = new OwnRoom(RoomJournal.RoomOf(row.GetString(0)), row.GetInt64(1), (RoomRole)row.GetInt32(2))
        {
            Read = row.GetInt64(3),
            Title = row.IsDBNull(4) ? "" : row.GetString(4),
            Type = row.IsDBNull(11) ? "" : row.GetString(11),
        };
        if (row.IsDBNull(5)) return room;
        var newest = Event(6);
        // Counted by what each row says of those before it; the first that is kept stands for one that is not.
        var read = row.IsDBNull(8) ? newest : Event(9);
        var before = read.Messages - (row.IsDBNull(8) || row.GetInt64(8) == room.Read || read.Event is not SaidEvent ? 0 : 1);
        return room with { Head = row.GetInt64(5), At = DateTimeOffset.FromUnixTimeMilliseconds(newest.AtUnixMs), Unread = room.Since > 0 ? Math.Max(0, newest.Messages - before ?? 0) : 0 };

        StoredEvent Event(int column) => RoomWire.ReadEvent(row.GetString(column), row.GetFieldValue<byte[]>(column + 1));
    }
}
