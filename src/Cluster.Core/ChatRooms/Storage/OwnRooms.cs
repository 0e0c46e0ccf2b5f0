using System.Data.Common;
using System.Globalization;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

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

    /// <summary>
    /// How many connections a query may use that all clients of a failed node send at once. The others stay free for
    /// the recovery of that node's rooms.
    /// </summary>
    public const int ConnectionsMax = 2;

    private readonly StoreAddress _store;
    private readonly StoreReader _listReader;
    private readonly StoreReader _reader;
    private readonly Func<long> _oldestKeptTicks;
    private readonly string _roomsSql;
    private readonly string _oneRoomSql;
    private readonly string _membersSql;
    private readonly string _joinedSql;

    public OwnRooms(StoreAddress store, StoreReader reader, Func<long> oldestKeptTicks)
    {
        _oldestKeptTicks = oldestKeptTicks;
        _store = store;
        _reader = reader;
        _listReader = new StoreReader(store, ConnectionsMax);
        BlockedInvitations = new BlockedInvitations(store, reader);
        var members = store.Table(RoomSchema.Members);
        var journal = store.Table(JournalSchema.Journal);
        var uncounted = new UncountedTable(store);
        var mentions = new MentionTables(store);
        const string HasUnread = "m.since > 0 AND m.read_to < m.head";
        const string IsKeptFromRead = "persistence_id = m.room AND sequence_number >= m.read_to AND created >= @oldest";
        // The query joins three rows of the journal: h is the room's newest event, and r the first unexpired event from
        // the user's read position on. Row a exists only for a conversation with a blocked user, and is its newest
        // message. It replaces h as the last activity, because the blocked user can still cause other events, such as
        // deletions, which must not move the conversation up the list.
        // The inner query visits all of the user's rooms, so it reads only what their order needs.
        string ListSql(string ofRoom) =>
            $"""
                SELECT m.room, m.since, m.role, m.read_to, t.title, d.type, m.head, m.newest, m.active,
                    r.sequence_number, r.manifest = '{RoomWire.Message}', r.message,
                    m.head_position, {uncounted.Progress.Position}, {mentions.Progress.Position},
                    CASE WHEN {HasUnread} THEN {uncounted.BlocksOfMember} END,
                    CASE WHEN {HasUnread} THEN {mentions.UnreadOfMember("r.sequence_number")} END,
                    CASE WHEN {HasUnread} THEN {new StreamEnds(store).HalfReadOfMember} END,
                    {RoomStarts.ReadsFromOfMember(store)}, coalesce(c.level, 0), coalesce(c.muted_until, 0), m.has_last
                FROM (
                    SELECT m.user_name, m.room, m.since, m.role, m.read_to,
                        h.sequence_number AS head, h.ordering AS head_position, h.message AS newest,
                        a.message AS active, coalesce(a.created, h.created) AS active_at,
                        coalesce(h.manifest = '{RoomWire.Message}' AND NOT h.deleted AND h.created >= @oldest, FALSE)
                            AS has_last
                    FROM {members} m
                    {store.Sql.LeftJoinFirst(journal, "h", "persistence_id = m.room", "sequence_number DESC")}
                    LEFT JOIN {journal} a ON a.persistence_id = m.room AND a.sequence_number = CASE
                        WHEN {Conversations.IsWithBlockedUser(store, "m.room")}
                        THEN coalesce(
                            (SELECT sequence_number FROM {journal}
                                WHERE persistence_id = m.room AND manifest = '{RoomWire.Message}'
                                ORDER BY sequence_number DESC LIMIT 1),
                            (SELECT min(sequence_number) FROM {journal} WHERE persistence_id = m.room)) END
                    WHERE m.user_name = @user {ofRoom}
                        AND (@withHidden OR NOT {Conversations.IsHidden(store, "m.room")})
                        AND NOT ({store.Sql.Among("m.room", "without")})
                    ORDER BY m.since > 0 DESC, active_at DESC, m.room LIMIT {RoomsMax + 1} OFFSET @skip) m
                LEFT JOIN {store.Table(RoomSchema.Titles)} t ON t.room = m.room
                LEFT JOIN {store.Table(RoomSchema.Data)} d ON d.room = m.room
                {NotifyChoices.OfMember(store)}
                {store.Sql.LeftJoinFirst(journal, "r", $"{HasUnread} AND {IsKeptFromRead}", "sequence_number")}
                ORDER BY m.since > 0 DESC, m.active_at DESC, m.room
                """;
        _roomsSql = ListSql("");
        _oneRoomSql = ListSql("AND m.room = @room");
        _joinedSql = $"""
            SELECT room, since, {RoomStarts.ReadsFromOfMember(store)} FROM {members} m
            WHERE user_name = @user AND since > 0 LIMIT {SearchedMax}
            """;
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
    public async Task<List<ListedRoom>> ListAsync(
        string user,
        long skip = 0,
        bool withHidden = false,
        string? only = null,
        bool withLast = false
    )
    {
        var rooms = await PageAsync([]).ConfigureAwait(false);
        if (withHidden || rooms.TrueForAll(room => room.Entry.Since > 0))
            return rooms;
        var blocked = await BlockedInvitations.FindAsync(user, only).ConfigureAwait(false);
        return blocked.Count == 0 ? rooms : await PageAsync(blocked).ConfigureAwait(false);

        Task<List<ListedRoom>> PageAsync(List<string> without) =>
            _listReader.ReadAsync(
                new StoreStatement(
                    only is null ? _roomsSql : _oneRoomSql,
                    ("user", user),
                    ("room", only is null ? "" : RoomJournal.IdOf(only)),
                    ("oldest", _oldestKeptTicks()),
                    ("skip", skip),
                    ("withHidden", withHidden),
                    ("without", _store.Sql.List(without))
                )
                {
                    IsLookup = true,
                    ForcesIndex = true,
                },
                row => ReadRoom(row, withLast)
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
                (Id: row.GetString(0), Since: row.GetInt64(1), From: row.GetInt64(2))
            )
            .ConfigureAwait(false);
        return rows.Select(row =>
                (
                    row.Id,
                    Access: RoomAccess.Of(
                        new OwnRoom(RoomJournal.RoomOf(row.Id), row.Since, RoomRole.Member) { ReadsFrom = row.From }
                    )
                )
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

    /// <summary>Returns the read position of each member of a room.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<Dictionary<string, long>> ReadPositionsAsync(string room)
    {
        var select = new StoreStatement(
            $"SELECT user_name, read_to FROM {_store.Table(RoomSchema.Members)} WHERE room = @room AND since > 0",
            ("room", RoomJournal.IdOf(room))
        );
        return (
            await _reader.ReadAsync(select, row => (row.GetString(0), row.GetInt64(1))).ConfigureAwait(false)
        ).ToDictionary();
    }

    private static ListedRoom ReadRoom(DbDataReader row, bool withLast)
    {
        var id = row.GetString(0);
        var since = row.GetInt64(1);
        var read = since > 0 ? row.GetInt64(3) : 0;
        var head = row.GetValue(6) as long? ?? 0;
        var newest = EventRow.SummaryAt(row, 7);
        var active = EventRow.SummaryAt(row, 8) ?? newest;
        var entry = new OwnRoom(RoomJournal.RoomOf(id), since, (RoomRole)row.GetInt32(2))
        {
            Read = read,
            Title = row.GetValue(4) as string ?? "",
            Type = row.GetValue(5) as string ?? "",
            Head = head,
            ReadsFrom = row.GetInt64(18),
            Notify = (NotifyLevel)row.GetInt32(19),
            MutedUntil = row.GetInt64(20) is > 0 and var until ? DateTimeOffset.FromUnixTimeMilliseconds(until) : null,
            At = active is null ? default : DateTimeOffset.FromUnixTimeMilliseconds(active.AtUnixMs),
        };
        if (withLast && row.GetBoolean(21) && RoomAccess.Of(entry) is { IsMember: true } access && access.From <= head)
            entry = entry with { Last = InboxQueries.PreviewAt(row, 7, head) };
        if (
            since == 0
            || read >= head
            || newest is null
            || EventRow.SummaryAt(row, 11) is not { HasMessages: true } first
        )
            return new ListedRoom(entry);

        // Each event stores the number of messages up to it. If the event at the read position has expired, the first
        // kept one is used instead, and is itself unread if it is a message.
        var firstSeq = row.GetInt64(9);
        var readMessages = first.Messages - (firstSeq != read && row.GetBoolean(10) ? 1 : 0);
        var room = new ListedRoom(entry with { Unread = Math.Max(0, newest.Messages - readMessages) })
        {
            Unread = new EventSpan(id, Math.Max(read, firstSeq - 1), head),
            HeadPosition = row.GetInt64(12),
            UncountedUpTo = row.GetInt64(13),
            MentionsUpTo = row.GetInt64(14),
            Mentions = NumbersOf(row.GetString(16)),
            HalfRead = NumbersOf(row.GetString(17)),
        };
        var blocks = NumbersOf(row.GetString(15));
        for (var i = 0; i < blocks.Length; i += 2)
            room.Uncounted.AddBlock(blocks[i], blocks[i + 1]);
        return room;
    }

    private static long[] NumbersOf(string text) =>
        string.IsNullOrWhiteSpace(text)
            ? []
            : Array.ConvertAll(text.Split(' ', StringSplitOptions.RemoveEmptyEntries), number =>
                long.Parse(number, CultureInfo.InvariantCulture)
            );
}
