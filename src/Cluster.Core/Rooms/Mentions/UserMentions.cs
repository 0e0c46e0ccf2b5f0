using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>A page of the messages that mention a user, the newest first.</summary>
/// <param name="Messages">The messages.</param>
/// <param name="Before">The journal position before which the next page begins; 0 if this is the last page.</param>
/// <param name="IsPartial">See <see cref="MentionTail.IsPartial"/>.</param>
internal sealed record MentionPage(IReadOnlyList<JournalMessage> Messages, long Before, bool IsPartial);

/// <summary>
/// Counts and lists mentions: the stored ones, and those that are not stored yet. It only reads. Thread-safe.
/// </summary>
/// <remarks>Calls throw <see cref="DbException"/> if the database fails.</remarks>
internal sealed class UserMentions
{
    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly MentionSource _source;
    private readonly string _journal;
    private readonly string _blocks;

    public UserMentions(StoreAddress store, Func<long> oldestKeptTicks, TimeProvider time)
    {
        _store = store;
        _reader = new StoreReader(store);
        _source = new MentionSource(store, _reader, oldestKeptTicks);
        _journal = store.Table(JournalSchema.Journal);
        _blocks = store.Table(RoomSchema.Blocks);
        Tables = new MentionTables(store);
        Resolver = new MentionResolver(store, _reader, time);
        Unresolved = new UnresolvedMentions(store, _reader, _source, Resolver, new DisplayNames(store, _reader), time);
    }

    public MentionTables Tables { get; }

    public MentionResolver Resolver { get; }

    public UnresolvedMentions Unresolved { get; }

    /// <summary>Joins the message <c>j</c> of the stored mention <c>m</c>.</summary>
    private string WithMessage => _store.Sql.LookUp(_journal, "j", "j.ordering = m.position");

    /// <summary>The SQL condition that the stored mention <c>m</c> is shown to its user.</summary>
    private string IsShown =>
        $"{MentionSource.IsKept} AND {Tables.IsOfMembership} AND {IsNotBlocked("m.user_name", "m.author")}";

    /// <summary>Returns the same rooms, each with the number of its unread messages that mention the user.</summary>
    public async Task<List<OwnRoom>> WithCountsAsync(string user, List<OwnRoom> rooms)
    {
        var unread = rooms
            .Where(room => room.Unread > 0 && RoomAccess.Of(room).IsMember)
            .Select(room => new EventSpan(
                RoomJournal.IdOf(room.Room),
                Math.Max(room.Read, RoomAccess.Of(room).From - 1)
            ))
            .ToList();
        if (unread.Count == 0)
            return rooms;

        var tail = await TailAsync(user, unread).ConfigureAwait(false);
        var mentions = _store.Sql.LookUp(
            Tables.Mentions,
            "m",
            "m.user_name = @user AND m.room = w.id AND m.seq > w.after_seq"
        );
        var stored = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT w.id, count(*) FROM {_source.Wanted} {mentions} {WithMessage}
                    WHERE {tail.IsCurrent} AND {IsShown}
                    GROUP BY w.id
                    """,
                    ("user", user),
                    MentionSource.WantedOf(unread.Select(room => (room.Id, room.After))),
                    _source.Oldest,
                    ("complete", tail.Position)
                )
                {
                    IsLookup = tail.Changed.Count == 0,
                },
                row => KeyValuePair.Create(row.GetString(0), (int)row.GetInt64(1))
            )
            .ConfigureAwait(false);
        var counts = stored
            .Concat(tail.Found.CountBy(message => message.Id))
            .ToLookup(count => RoomJournal.RoomOf(count.Key), count => count.Value);

        // The count is capped, because a message may have arrived since the list was read.
        return rooms.ConvertAll(room => room with { Mentions = (int)Math.Min(room.Unread, counts[room.Room].Sum()) });
    }

    /// <summary>Returns a page of the read and unread messages that mention a user.</summary>
    /// <param name="user">The mentioned user.</param>
    /// <param name="readable">For each room's persistence id, the first sequence number that the user may read.</param>
    /// <param name="before">The page has only messages before this journal position.</param>
    /// <param name="limit">The size of the page.</param>
    public async Task<MentionPage> ListAsync(
        string user,
        IReadOnlyDictionary<string, long> readable,
        long before,
        int limit
    )
    {
        var tail = await TailAsync(user, [.. readable.Select(room => new EventSpan(room.Key, room.Value - 1))])
            .ConfigureAwait(false);

        // Concatenating '' to m.room keeps the database from using the index by room, with which it would read all
        // mentions of each room and sort them.
        var stored = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT {MentionSource.Columns} FROM {Tables.Mentions} m {WithMessage}
                    WHERE m.user_name = @user AND m.position < @before AND {_store.Sql.Among("(m.room || '')", "rooms")}
                        AND {tail.IsCurrent} AND {IsShown}
                    ORDER BY m.position DESC LIMIT {limit + 1}
                    """,
                    ("user", user),
                    ("before", before),
                    ("rooms", _store.Sql.List(readable.Keys)),
                    _source.Oldest,
                    ("complete", tail.Position)
                ),
                row => (Position: row.GetInt64(0), Message: MentionSource.MessageOf(row))
            )
            .ConfigureAwait(false);

        // If the query reached its limit, older stored mentions were not read. The page must then not go below the last
        // position that was read, or it would skip them.
        var floor = stored.Count > limit ? stored[^1].Position : 0;
        var found = stored
            .Select(row => row.Message)
            .OfType<JournalMessage>()
            .Concat(tail.Found)
            .Where(message => message.Position >= floor && message.Position < before)
            .Where(message => !message.Content.IsDeleted && message.Item.Seq >= readable[message.Id])
            .OrderByDescending(message => message.Position)
            .ToList();
        return found.Count > limit
            ? new MentionPage(found[..limit], found[limit - 1].Position, tail.IsPartial)
            : new MentionPage(found, floor, tail.IsPartial);
    }

    /// <summary>Returns the users for whom a message counts as an unread mention.</summary>
    public async Task<List<string>> UnreadByAsync(string room, long seq)
    {
        var found = await _source.FindAsync([(RoomJournal.IdOf(room), seq)]).ConfigureAwait(false);
        if (found is not [{ Content.IsDeleted: false } message])
            return [];

        // The first column tells whether the table of mentions reflects the message's current text.
        var stored = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT s.position >= j.ordering, m.user_name
                    FROM {Tables.State} s
                    JOIN {_journal} j ON j.persistence_id = @room AND j.sequence_number = @writtenAt
                    LEFT JOIN {Tables.Mentions} m ON m.position = @position
                    """,
                    ("room", message.Id),
                    ("writtenAt", message.TextSeq),
                    ("position", message.Position)
                ),
                row => (IsResolved: row.GetBoolean(0), User: row.IsDBNull(1) ? null : row.GetString(1))
            )
            .ConfigureAwait(false);
        var users = stored is [{ IsResolved: true }, ..]
            ? stored.Select(row => row.User).OfType<string>()
            : (await Resolver.ResolveAsync([message]).ConfigureAwait(false)).Select(mention => mention.User);
        return await UnreadByAsync(room, seq, [.. users], notBlocking: message.Content.User).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns those of the users who are members, have not read a message, and have not blocked the user
    /// <paramref name="notBlocking"/>.
    /// </summary>
    public async Task<List<string>> UnreadByAsync(
        string room,
        long seq,
        IReadOnlyCollection<string> users,
        string notBlocking = ""
    ) =>
        users.Count == 0
            ? []
            : await _reader
                .ReadAsync(
                    new(
                        $"""
                        SELECT m.user_name FROM {_store.Table(RoomSchema.Members)} m
                        WHERE m.room = @room AND {_store.Sql.Among("m.user_name", "users")}
                            AND m.since > 0 AND m.read_to < @seq
                            AND {IsNotBlocked("m.user_name", "@author")}
                        """,
                        ("room", RoomJournal.IdOf(room)),
                        ("users", _store.Sql.List(users)),
                        ("seq", seq),
                        ("author", notBlocking)
                    ),
                    row => row.GetString(0)
                )
                .ConfigureAwait(false);

    private string IsNotBlocked(string user, string author) =>
        $"NOT EXISTS (SELECT 1 FROM {_blocks} b WHERE b.user_name = {user} AND b.blocked = {author})";

    /// <summary>Returns the mentions that are not stored yet, without those by blocked users.</summary>
    private async Task<MentionTail> TailAsync(string user, List<EventSpan> rooms)
    {
        var tail = await Unresolved.FindAsync(user, rooms).ConfigureAwait(false);
        if (tail.Found.Count == 0)
            return tail;
        var authors = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT a.author FROM {_store.Sql.Rows("authors", "author")} a
                    WHERE {IsNotBlocked("@user", "a.author")}
                    """,
                    ("user", user),
                    ("authors", _store.Sql.List(tail.Found.Select(message => message.Content.User).Distinct()))
                ),
                row => row.GetString(0)
            )
            .ConfigureAwait(false);
        var unblockedAuthors = authors.ToHashSet(StringComparer.Ordinal);
        return tail with { Found = tail.Found.FindAll(message => unblockedAuthors.Contains(message.Content.User)) };
    }
}
