using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>A page of the messages that mention a user, the newest first.</summary>
/// <param name="Messages">The messages.</param>
/// <param name="Before">The journal position before which the next page begins; 0 if this is the last page.</param>
/// <param name="IsPartial">See <see cref="MentionTail.IsPartial"/>.</param>
internal sealed record MentionPage(IReadOnlyList<JournalMessage> Messages, long Before, bool IsPartial);

/// <summary>
/// Lists mentions: the stored ones, and those that are not stored yet. It only reads. Thread-safe.
/// </summary>
/// <remarks>Calls throw <see cref="DbException"/> if the database fails.</remarks>
internal sealed class UserMentions
{
    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly MentionSource _source;
    private readonly string _journal;
    private readonly UnresolvedMentions _unresolved;
    private readonly ReplyRecipients? _replies;

    /// <summary>With <c>threads</c>, a reply counts as a mention of those who take part in its thread.</summary>
    public UserMentions(
        StoreAddress store,
        JournalBacklog backlog,
        Func<long> oldestKeptTicks,
        TimeProvider time,
        ThreadReader? threads
    )
    {
        _store = store;
        _reader = new StoreReader(store);
        _source = new MentionSource(store, _reader, oldestKeptTicks, withReplies: threads is not null);
        _replies = threads is null ? null : new ReplyRecipients(store, _reader, threads);
        _journal = store.Table(JournalSchema.Journal);
        Tables = new MentionTables(store);
        Resolver = new MentionResolver(store, _reader, time);
        _unresolved = new UnresolvedMentions(backlog, _source, this);
    }

    public MentionTables Tables { get; }

    public MentionResolver Resolver { get; }

    /// <summary>Whether replies count as mentions.</summary>
    public bool HasReplies => _replies is not null;

    /// <summary>Joins the message <c>j</c> of the stored mention <c>m</c>.</summary>
    private string WithMessage => _store.Sql.LookUp(_journal, "j", "j.ordering = m.position");

    /// <summary>The SQL condition that the stored mention <c>m</c> is shown to its user.</summary>
    private string IsShown =>
        $"{MentionSource.IsKept} AND {Tables.IsOfMembership} AND {Tables.IsNotBlocked("m.user_name", "m.author")}";

    /// <summary>Returns whether a message may count as a mention of somebody.</summary>
    public bool MayMention(JournalMessage message) =>
        MentionParser.HasAtSign(message.Content.Text) || _source.CountsAsReply(message);

    /// <summary>Returns whom the messages mention, by a name or as replies.</summary>
    public async Task<List<Mention>> ResolveAsync(IReadOnlyCollection<JournalMessage> messages)
    {
        var named = await Resolver
            .ResolveAsync(messages.Where(message => MentionParser.HasAtSign(message.Content.Text)))
            .ConfigureAwait(false);
        var replied = _replies is null ? [] : await _replies.ResolveAsync(messages).ConfigureAwait(false);
        return [.. named.UnionBy(replied, mention => (mention.Message.Position, mention.User))];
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
        var tail = await TailAsync(user, await UnprocessedAsync(readable).ConfigureAwait(false)).ConfigureAwait(false);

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
    /// <param name="room">The room's key.</param>
    /// <param name="seq">The message.</param>
    /// <param name="withReplies">False for only those whom its text names.</param>
    public async Task<List<string>> UnreadByAsync(string room, long seq, bool withReplies = true)
    {
        if (await FindAsync(room, [seq]).ConfigureAwait(false) is not [{ Content.IsDeleted: false } message])
            return [];
        var users = await UnreadByAsync(message).ConfigureAwait(false);
        if (withReplies || !_source.CountsAsReply(message))
            return users;
        var named = await Resolver.ResolveAsync([message]).ConfigureAwait(false);
        return [.. users.Intersect(named.Select(mention => mention.User))];
    }

    /// <summary>Returns those of a room's messages that have not expired.</summary>
    public Task<List<JournalMessage>> FindAsync(string room, IEnumerable<long> seqs) =>
        _source.FindAsync([.. seqs.Select(seq => (RoomJournal.IdOf(room), seq))]);

    /// <summary>Returns the users for whom a message counts as an unread mention.</summary>
    public async Task<List<string>> UnreadByAsync(JournalMessage message)
    {
        // The first column tells whether the table of mentions reflects the message's current text.
        var stored = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT s.position >= j.ordering, m.user_name
                    FROM {Tables.Progress.Table} s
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
            : (await ResolveAsync([message]).ConfigureAwait(false)).Select(mention => mention.User);
        return await UnreadByAsync(
                RoomJournal.RoomOf(message.Id),
                message.Item.Seq,
                message.Content.EndedBy,
                [.. users],
                notBlocking: message.Content.User
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Returns those of the users who are members, have not read a message, and have not blocked the user
    /// <paramref name="notBlocking"/>. A streamed message is read only with the event <paramref name="endedBy"/>.
    /// </summary>
    public async Task<List<string>> UnreadByAsync(
        string room,
        long seq,
        long endedBy,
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
                            AND m.since > 0 AND m.since <= @seq AND m.read_to < @end
                            AND {Tables.IsNotBlocked("m.user_name", "@author")}
                        """,
                        ("room", RoomJournal.IdOf(room)),
                        ("users", _store.Sql.List(users)),
                        ("seq", seq),
                        ("end", Math.Max(seq, endedBy)),
                        ("author", notBlocking)
                    ),
                    row => row.GetString(0)
                )
                .ConfigureAwait(false);

    /// <summary>Returns the mentions that are not stored yet, without those by blocked users.</summary>
    public async Task<MentionTail> TailAsync(string user, UnprocessedEvents events)
    {
        var tail = await _unresolved.FindAsync(user, events).ConfigureAwait(false);
        if (tail.Found.Count == 0)
            return tail;
        var authors = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT a.author FROM {_store.Sql.Rows("authors", "author")} a
                    WHERE {Tables.IsNotBlocked("@user", "a.author")}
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

    private async Task<UnprocessedEvents> UnprocessedAsync(IReadOnlyDictionary<string, long> readable)
    {
        List<EventSpan> spans = [.. readable.Select(room => new EventSpan(room.Key, room.Value - 1))];
        var sql = $"SELECT {Tables.Progress.Position}, coalesce((SELECT max(ordering) FROM {_journal}), 0)";
        var rows = await _reader
            .ReadAsync(new(sql) { IsLookup = true }, row => new UnprocessedEvents(
                row.GetInt64(0),
                row.GetInt64(1),
                spans
            ))
            .ConfigureAwait(false);
        return rows[0];
    }
}
