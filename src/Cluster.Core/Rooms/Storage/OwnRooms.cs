using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>
/// Reads users' lists of rooms and rooms' lists of members from the database, without loading any room's actor.
/// Thread-safe.
/// </summary>
internal sealed class OwnRooms
{
    /// <summary>The maximum number of rooms in one page.</summary>
    public const int RoomsMax = 1_000;

    /// <summary>The maximum number of one user's rooms that a search covers.</summary>
    public const int SearchedMax = 10_000;

    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly Func<long> _oldestKeptTicks;
    private readonly string _roomsSql;
    private readonly string _membersSql;
    private readonly string _joinedSql;

    public OwnRooms(StoreAddress store, StoreReader reader, Func<long> oldestKeptTicks)
    {
        _oldestKeptTicks = oldestKeptTicks;
        _store = store;
        _reader = reader;
        BlockedInvitations = new BlockedInvitations(store, reader);
        var members = store.Table(RoomSchema.Members);
        var journal = store.Table(JournalSchema.Journal);
        // The query joins three rows of the journal: h is the room's newest event, and r the first unexpired event from
        // the user's read position on. Row a exists only for a conversation with a blocked user, and is its newest
        // message. It replaces h as the last activity, because the blocked user can still cause other events, such as
        // deletions, which must not move the conversation up the list.
        _roomsSql = $"""
            SELECT m.room, m.since, m.role, m.read_to, t.title,
                h.sequence_number, h.manifest, h.message,
                r.sequence_number, r.manifest, r.message,
                d.type, a.manifest, a.message
            FROM {members} m LEFT JOIN {store.Table(RoomSchema.Titles)} t ON t.room = m.room
            LEFT JOIN {store.Table(RoomSchema.Data)} d ON d.room = m.room
            LEFT JOIN {journal} h ON h.persistence_id = m.room AND h.sequence_number = (
                SELECT max(sequence_number) FROM {journal} WHERE persistence_id = m.room)
            LEFT JOIN {journal} r ON r.persistence_id = m.room AND r.sequence_number = (
                SELECT sequence_number FROM {journal}
                WHERE persistence_id = m.room AND sequence_number >= m.read_to AND created >= @oldest
                ORDER BY sequence_number LIMIT 1)
            LEFT JOIN {journal} a ON a.persistence_id = m.room AND a.sequence_number = CASE
                WHEN {Conversations.IsWithBlockedUser(store, "m.room")}
                THEN coalesce(
                    (SELECT sequence_number FROM {journal}
                        WHERE persistence_id = m.room AND manifest = '{RoomWire.Message}'
                        ORDER BY sequence_number DESC LIMIT 1),
                    (SELECT min(sequence_number) FROM {journal} WHERE persistence_id = m.room)) END
            WHERE m.user_name = @user AND @room IN ('', m.room)
                AND (@withHidden OR NOT {Conversations.IsHidden(store, "m.room")})
                AND NOT ({store.Sql.Among("m.room", "without")})
            ORDER BY m.since > 0 DESC, coalesce(a.created, h.created) DESC, m.room LIMIT {RoomsMax + 1} OFFSET @skip
            """;
        _joinedSql = $"SELECT room, since FROM {members} WHERE user_name = @user AND since > 0 LIMIT {SearchedMax}";
        _membersSql = $"""
            SELECT user_name, since, role FROM {members}
            WHERE room = @room AND (since = 0) = @invited AND user_name > @after
            ORDER BY user_name LIMIT @limit
            """;
    }

    public BlockedInvitations BlockedInvitations { get; }

    /// <summary>
    /// Returns a page of the rooms and conferences of which a user is a member, or to which they are invited.
    /// </summary>
    /// <remarks>
    /// Hidden conversations and the invitations of blocked users are left out, unless <paramref name="withHidden"/> is
    /// set.
    /// </remarks>
    /// <returns>
    /// Memberships first, so that invitations never displace them; each group is ordered by activity. The list has one
    /// extra entry if another page follows.
    /// </returns>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<OwnRoom>> ListAsync(string user, long skip = 0, bool withHidden = false, string? only = null)
    {
        var rooms = await PageAsync([]).ConfigureAwait(false);
        if (withHidden || rooms.TrueForAll(room => room.Since > 0))
            return rooms;
        var blocked = await BlockedInvitations.FindAsync(user).ConfigureAwait(false);
        return blocked.Count == 0 ? rooms : await PageAsync(blocked).ConfigureAwait(false);

        Task<List<OwnRoom>> PageAsync(List<string> without) =>
            _reader.ReadAsync(
                new StoreStatement(
                    _roomsSql,
                    ("user", user),
                    ("room", only is null ? "" : RoomJournal.IdOf(only)),
                    ("oldest", _oldestKeptTicks()),
                    ("skip", skip),
                    ("withHidden", withHidden),
                    ("without", _store.Sql.List(without))
                )
                {
                    IsLookup = true,
                },
                ReadRoom
            );
    }

    /// <summary>
    /// Returns the persistence ids of a user's chat rooms, each with the first event that the user may read.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<Dictionary<string, long>> ReadableAsync(string user)
    {
        var rows = await _reader
            .ReadAsync(new StoreStatement(_joinedSql, ("user", user)), row =>
                (Id: row.GetString(0), Since: row.GetInt64(1))
            )
            .ConfigureAwait(false);
        return rows.Select(row =>
                (row.Id, Access: RoomAccess.Of(new OwnRoom(RoomJournal.RoomOf(row.Id), row.Since, RoomRole.Member)))
            )
            .Where(room => room.Access.IsMember)
            .ToDictionary(room => room.Id, room => room.Access.From);
    }

    /// <summary>
    /// Returns a page of a room's members, or of its invited users, ordered by name and starting after a name.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<RoomMember>> MembersAsync(string room, string after, int limit, bool invited = false) =>
        _reader.ReadAsync(
            new StoreStatement(
                _membersSql,
                ("room", RoomJournal.IdOf(room)),
                ("after", after),
                ("limit", limit),
                ("invited", invited)
            ),
            row => new RoomMember(row.GetString(0), row.GetInt64(1), (RoomRole)row.GetInt32(2))
        );

    private static OwnRoom ReadRoom(DbDataReader row)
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
        // Each event stores the number of messages up to it. If the event at the read position has expired, the first
        // kept one is used instead, and is itself unread if it is a message.
        var read = row.IsDBNull(8) ? newest : Event(9);
        var isUnreadMessage = !row.IsDBNull(8) && row.GetInt64(8) != room.Read && read.Event is SaidEvent;
        var readMessages = read.Messages - (isUnreadMessage ? 1 : 0);
        var at = DateTimeOffset.FromUnixTimeMilliseconds((row.IsDBNull(12) ? newest : Event(12)).AtUnixMs);
        return room with
        {
            Head = row.GetInt64(5),
            At = at,
            Unread = room.Since > 0 ? Math.Max(0, newest.Messages - readMessages ?? 0) : 0,
        };

        StoredEvent Event(int column) => EventRow.At(row, column).Decode();
    }
}
