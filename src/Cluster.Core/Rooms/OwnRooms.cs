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

    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly Func<long> _oldest;
    private readonly string _rooms;
    private readonly string _members;
    private readonly string _joined;

    public OwnRooms(StoreAddress store, StoreReader reader, Func<long> oldest)
    {
        _oldest = oldest;
        _store = store;
        _reader = reader;
        BlockedInvitations = new BlockedInvitations(store, reader);
        var (members, journal) = (store.Table(RoomSchema.Members), store.Table(JournalSchema.Journal));
        // A blocked user can still cause events, such as deletions, so only messages count as activity there (a).
        _rooms = $"""
            SELECT m.room, m.since, m.role, m.read_to, t.title, h.sequence_number, h.manifest, h.message, r.sequence_number, r.manifest, r.message, d.type,
                a.manifest, a.message
            FROM {members} m LEFT JOIN {store.Table(RoomSchema.Titles)} t ON t.room = m.room
            LEFT JOIN {store.Table(RoomSchema.Data)} d ON d.room = m.room
            LEFT JOIN {journal} h ON h.persistence_id = m.room AND h.sequence_number = (SELECT max(sequence_number) FROM {journal} WHERE persistence_id = m.room)
            LEFT JOIN {journal} r ON r.persistence_id = m.room AND r.sequence_number = (
                SELECT sequence_number FROM {journal} WHERE persistence_id = m.room AND sequence_number >= m.read_to AND created >= @oldest
                ORDER BY sequence_number LIMIT 1)
            LEFT JOIN {journal} a ON a.persistence_id = m.room AND a.sequence_number = CASE WHEN {Conversations.IsWithBlockedUser(
                store,
                "m.room"
            )}
                THEN coalesce(
                    (SELECT sequence_number FROM {journal} WHERE persistence_id = m.room AND manifest = '{RoomWire.Message}'
                        ORDER BY sequence_number DESC LIMIT 1),
                    (SELECT min(sequence_number) FROM {journal} WHERE persistence_id = m.room)) END
            WHERE m.user_name = @user AND @room IN ('', m.room) AND (@withHidden OR NOT {Conversations.IsHidden(
                store,
                "m.room"
            )})
                AND NOT ({store.Sql.Among("m.room", "without")})
            ORDER BY m.since > 0 DESC, coalesce(a.created, h.created) DESC, m.room LIMIT {RoomsMax + 1} OFFSET @skip
            """;
        _joined = $"SELECT room, since FROM {members} WHERE user_name = @user AND since > 0 LIMIT {SearchedMax}";
        _members =
            $"SELECT user_name, since, role FROM {members} WHERE room = @room AND (since = 0) = @invited AND user_name > @behind ORDER BY user_name LIMIT @limit";
    }

    public BlockedInvitations BlockedInvitations { get; }

    /// <summary>A person's rooms and conferences, and those that they are invited to.</summary>
    /// <remarks>Hidden conversations and the invitations of blocked users are left out, unless <paramref name="withHidden"/> is set.</remarks>
    /// <returns>Memberships first, so that invitations never displace them, each by activity. One more than a page if there are more.</returns>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<List<OwnRoom>> OfAsync(string user, long skip = 0, bool withHidden = false, string? only = null)
    {
        var rooms = await PageAsync([]).ConfigureAwait(false);
        if (withHidden || rooms.TrueForAll(room => room.Since > 0))
            return rooms;
        var blocked = await BlockedInvitations.OfAsync(user).ConfigureAwait(false);
        return blocked.Count == 0 ? rooms : await PageAsync(blocked).ConfigureAwait(false);

        Task<List<OwnRoom>> PageAsync(List<string> without) =>
            _reader.ReadAsync(
                new StoreStatement(
                    _rooms,
                    ("user", user),
                    ("room", only is null ? "" : RoomJournal.IdOf(only)),
                    ("oldest", _oldest()),
                    ("skip", skip),
                    ("withHidden", withHidden),
                    ("without", _store.Sql.List(without))
                )
                {
                    IsLookup = true,
                },
                Room
            );
    }

    /// <summary>The chat rooms of which a user is a member, by the ids of their journals, each with the first event that the user may read.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<Dictionary<string, long>> ReadableAsync(string user)
    {
        var rows = await _reader
            .ReadAsync(new StoreStatement(_joined, ("user", user)), row =>
                (Id: row.GetString(0), Since: row.GetInt64(1))
            )
            .ConfigureAwait(false);
        return rows.Select(row =>
                (row.Id, Access: RoomAccess.Of(new OwnRoom(RoomJournal.RoomOf(row.Id), row.Since, RoomRole.Member)))
            )
            .Where(room => room.Access.IsMember)
            .ToDictionary(room => room.Id, room => room.Access.From);
    }

    /// <summary>Members of a room, or those invited to it, behind a name, by name.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public Task<List<RoomMember>> MembersAsync(string room, string behind, int limit, bool invited = false) =>
        _reader.ReadAsync(
            new StoreStatement(
                _members,
                ("room", RoomJournal.IdOf(room)),
                ("behind", behind),
                ("limit", limit),
                ("invited", invited)
            ),
            row => new RoomMember(row.GetString(0), row.GetInt64(1), (RoomRole)row.GetInt32(2))
        );

    private static OwnRoom Room(DbDataReader row)
    {
        var room = new OwnRoom(RoomJournal.RoomOf(row.GetString(0)), row.GetInt64(1), (RoomRole)row.GetInt32(2))
        {
            Read = row.GetInt64(1) > 0 ? row.GetInt64(3) : 0,
            Title = row.IsDBNull(4) ? "" : row.GetString(4),
            Type = row.IsDBNull(11) ? "" : row.GetString(11),
        };
        if (row.IsDBNull(5))
            return room;
        var newest = Event(6);
        // Counted by what each row says of those before it; the first that is kept stands for one that is not.
        var read = row.IsDBNull(8) ? newest : Event(9);
        var before =
            read.Messages - (row.IsDBNull(8) || row.GetInt64(8) == room.Read || read.Event is not SaidEvent ? 0 : 1);
        var at = DateTimeOffset.FromUnixTimeMilliseconds((row.IsDBNull(12) ? newest : Event(12)).AtUnixMs);
        return room with
        {
            Head = row.GetInt64(5),
            At = at,
            Unread = room.Since > 0 ? Math.Max(0, newest.Messages - before ?? 0) : 0,
        };

        StoredEvent Event(int column) =>
            RoomWire.ReadEvent(row.GetString(column), row.GetFieldValue<byte[]>(column + 1));
    }
}
