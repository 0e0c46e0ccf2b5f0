using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Finds the mentions in messages by matching them against the members of their rooms. Thread-safe.</summary>
/// <remarks>
/// The names of a large room's members are cached for a few seconds. The cache only selects candidates, who are then
/// read again from the database together with the users who have joined since. So a stale cache can only miss a mention
/// by a display name that a member has just changed to.
/// </remarks>
internal sealed class MentionResolver(StoreAddress store, StoreReader reader, TimeProvider time)
{
    /// <summary>
    /// The members of a room up to this size are read for each batch. The names of larger rooms are cached.
    /// </summary>
    public const int SmallRoomMax = 200;

    public static readonly TimeSpan NamesKeptFor = TimeSpan.FromSeconds(10);

    /// <summary>No further room is added to the cache once its rooms have this many members in total.</summary>
    private const int CachedMembersMax = 200_000;

    /// <summary>The maximum number of rooms whose members one query reads.</summary>
    private const int RoomsPerRead = 50;

    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _members = store.Table(RoomSchema.Members);
    private readonly string _displayNameSql =
        $"coalesce((SELECT display_name FROM {store.Table(RoomSchema.DisplayNames)} "
        + $"WHERE user_name = m.user_name), '') || '\n' || {DirectoryNames.Of(store, "m.user_name")}";
    private readonly Dictionary<string, LargeRoom> _largeRooms = new(StringComparer.Ordinal);

    /// <summary>
    /// Returns the mentions of members who had joined when the text was written. Authors do not mention themselves.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<Mention>> ResolveAsync(IEnumerable<JournalMessage> messages)
    {
        List<Mention> found = [];
        foreach (var rooms in messages.GroupBy(message => message.Id).Chunk(RoomsPerRead))
        {
            var cached = Array.ConvertAll(rooms, room => FindCached(room.Key));
            var others = rooms.Where((_, index) => cached[index] is null).Select(room => room.Key);
            var members = await MembersAsync([.. others]).ConfigureAwait(false);
            foreach (var (room, large) in rooms.Zip(cached))
            {
                var candidates = large is null
                    ? [.. members[room.Key]]
                    : await CandidatesAsync(room, large).ConfigureAwait(false);
                if (large is null && candidates.Count > SmallRoomMax)
                    AddToCache(room.Key, candidates);
                found.AddRange(Resolve(room, candidates));
            }
        }

        return found;
    }

    /// <summary>Returns all names by which one user can be mentioned.</summary>
    public async Task<MentionNames> NamesOfAsync(string user)
    {
        var statement = new StoreStatement(
            $"SELECT {_displayNameSql} FROM (SELECT @user AS user_name) m",
            ("user", user)
        )
        {
            IsLookup = true,
        };
        return new(await reader.ReadAsync(statement, row => (user, row.GetString(0))).ConfigureAwait(false));
    }

    private static IEnumerable<Mention> Resolve(IEnumerable<JournalMessage> messages, List<Member> members)
    {
        var all = NamesOf(members);
        var byUser = members.ToDictionary(member => member.User, StringComparer.Ordinal);
        foreach (var message in messages)
        {
            var candidates = MentionParser
                .CandidatesIn(message.Content.Text, all)
                .Distinct()
                .Select(user => byUser[user]);
            var present = candidates.Where(member => member.Since <= message.TextSeq).ToList();
            if (present.Count == 0)
                continue;
            foreach (var user in MentionParser.UsersIn(message.Content.Text, NamesOf(present)))
            {
                if (user != message.Content.User)
                    yield return new Mention(message, user);
            }
        }
    }

    private static MentionNames NamesOf(List<Member> members) =>
        new(members.Select(member => (member.User, member.Name)));

    private static Member MemberOf(DbDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetString(2), row.GetInt64(3), row.GetInt64(4));

    private async Task<ILookup<string, Member>> MembersAsync(List<string> ids)
    {
        var statement = new StoreStatement(
            $"""
            SELECT m.room, m.user_name, {_displayNameSql}, m.since, w.head
            FROM (
                SELECT id, coalesce((SELECT max(sequence_number) FROM {_journal} WHERE persistence_id = id), 0) AS head
                FROM {store.Sql.Rows("rooms", "id")} r LIMIT {RoomsPerRead}) w
            {store.Sql.LookUp(_members, "m", "m.room = w.id")}
            WHERE m.since > 0
            """,
            ("rooms", store.Sql.List(ids))
        );
        var members = ids.Count == 0 ? [] : await reader.ReadAsync(statement, MemberOf).ConfigureAwait(false);
        return members.ToLookup(member => member.Room);
    }

    private async Task<List<Member>> CandidatesAsync(IGrouping<string, JournalMessage> room, LargeRoom large)
    {
        var joins = new StoreStatement(
            $"""
            SELECT message FROM {_journal}
            WHERE persistence_id = @room AND sequence_number > @head AND manifest = '{RoomWire.Joined}'
            """,
            ("room", room.Key),
            ("head", large.Head)
        );
        var joined = await reader
            .ReadAsync(joins, row => EventRow.At(row, RoomWire.Joined, 0).Decode().Event.User)
            .ConfigureAwait(false);
        var users = room.SelectMany(message => MentionParser.CandidatesIn(message.Content.Text, large.Names))
            .Union(joined)
            .ToList();
        if (users.Count == 0)
            return [];
        var statement = new StoreStatement(
            $"""
            SELECT m.room, m.user_name, {_displayNameSql}, m.since, @head
            FROM {store.Sql.Rows("users", "id")} w
            {store.Sql.LookUp(_members, "m", "m.user_name = w.id AND m.room = @room")}
            WHERE m.since > 0
            """,
            ("room", room.Key),
            ("head", large.Head),
            ("users", store.Sql.List(users))
        );
        return await reader.ReadAsync(statement, MemberOf).ConfigureAwait(false);
    }

    private LargeRoom? FindCached(string id)
    {
        lock (_largeRooms)
            return _largeRooms.GetValueOrDefault(id) is { } room && IsFresh(room) ? room : null;
    }

    private void AddToCache(string id, List<Member> members)
    {
        var room = new LargeRoom(NamesOf(members), members.Count, members[0].Head, time.GetTimestamp());
        lock (_largeRooms)
        {
            DropOutdatedNames();
            if (_largeRooms.Values.Sum(cached => cached.Members) < CachedMembersMax)
                _largeRooms[id] = room;
        }
    }

    /// <summary>
    /// Evicts expired entries from the cache, so that the names of an erased user do not stay in memory.
    /// </summary>
    public void DropOutdatedNames()
    {
        lock (_largeRooms)
        {
            foreach (var (id, room) in _largeRooms)
            {
                if (!IsFresh(room))
                    _largeRooms.Remove(id);
            }
        }
    }

    private bool IsFresh(LargeRoom room) => time.GetElapsedTime(room.ReadAt) < NamesKeptFor;

    /// <summary>
    /// A member as of the room's event <paramref name="Head"/>. <paramref name="Room"/> is the room's persistence id,
    /// <paramref name="Name"/> the lines of their display names, and <paramref name="Since"/> the sequence number of
    /// the user's join.
    /// </summary>
    private sealed record Member(string Room, string User, string Name, long Since, long Head);

    /// <summary>
    /// The cached names of a room's members, as of the room's event <paramref name="Head"/>. <paramref name="ReadAt"/>
    /// is the timestamp of the read.
    /// </summary>
    private sealed record LargeRoom(MentionNames Names, int Members, long Head, long ReadAt);
}
