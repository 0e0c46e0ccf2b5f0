using System.Data.Common;
using System.Globalization;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Reads room events directly from the journal's table, and gives access to the rooms' other tables. Thread-safe.
/// </summary>
internal sealed class RoomJournal : IDisposable
{
    /// <summary>
    /// The prefix of the persistence ids of rooms that nodes use for warm-ups and probes. No user can name such a room.
    /// </summary>
    public const string ProbePrefix = TemporaryRows.IdPrefix;

    /// <summary>
    /// The maximum number of events that one retention check covers. It exceeds the number that a room adds between two
    /// checks.
    /// </summary>
    private const int DeletableMax = 2 * SnapshotRule.TailMax;

    private readonly string _pageSql;
    private readonly string _bySeqSql;
    private readonly string _agesSql;
    private readonly MessagePages _messages;

    /// <param name="store">The database.</param>
    /// <param name="retention">See <see cref="Retention"/>; null to keep everything.</param>
    /// <param name="clock">The clock for the age; the system's by default.</param>
    /// <param name="replyNotices">See <see cref="ChatRooms.InboxOptions.ReplyNotices"/>.</param>
    /// <param name="blocksHide">See <see cref="ChatRooms.InboxOptions.BlocksHide"/>.</param>
    /// <param name="entities">The node's access to the journal; null without a node.</param>
    public RoomJournal(
        StoreAddress store,
        Func<EventRetention>? retention = null,
        TimeProvider? clock = null,
        bool replyNotices = false,
        bool blocksHide = false,
        EntityJournal? entities = null
    )
    {
        Entities = entities ?? new(store);
        clock ??= TimeProvider.System;
        Retention = retention ?? (static () => EventRetention.None);
        OldestTicks = () => Retention().Age is { Ticks: > 0 } age ? (clock.GetUtcNow() - age).UtcTicks : 0;
        Rows = new RoomRows(store);
        Lists = new OwnRooms(store, Reader, OldestTicks);
        Files = new RoomFiles(store, OldestTicks);
        Catalog = new RoomCatalog(store, Reader);
        Names = new DisplayNames(store, Reader);
        Conversations = new Conversations(store, Reader);
        Backlog = new JournalBacklog(store, Reader, clock);
        Threads = new ThreadReader(store, Backlog, OldestTicks);
        Mentions = new UserMentions(store, Backlog, OldestTicks, clock, replyNotices ? Threads : null);
        _messages = new MessagePages(store, Reader, OldestTicks);
        var hidden = blocksHide ? new BlockedAuthors(store, Reader, Conversations) : null;
        Previews = new(_messages, hidden);
        Unread = new UnreadCounts(store, Reader, Backlog, Mentions, hidden);
        Drafts = new DraftTable(store, Reader);
        Choices = new NotifyChoices(store, Reader);
        var table = store.Table(JournalSchema.Journal);
        var kept = "NOT deleted AND created >= @oldest";
        _pageSql = $"""
            SELECT sequence_number, manifest, message FROM {table}
            WHERE persistence_id = @id AND sequence_number > @after AND {kept}
            ORDER BY sequence_number LIMIT @limit
            """;
        _bySeqSql = $"""
            SELECT sequence_number, manifest, message FROM {table}
            WHERE persistence_id = @id AND {kept} AND sequence_number IN
            """;
        _agesSql = $"""
            SELECT sequence_number, created FROM {table}
            WHERE persistence_id = @id AND sequence_number <= @upTo AND {FeedCursorTable.HaveProcessed(store)}
            ORDER BY sequence_number LIMIT @limit
            """;
    }

    public EntityJournal Entities { get; }

    public StoreAddress Store => Entities.Store;

    public StoreReader Reader => Entities.Reader;

    /// <summary>Returns the retention in effect. No read returns events that exceed its age.</summary>
    public Func<EventRetention> Retention { get; }

    /// <summary>
    /// Returns the time, in ticks, before which events have expired and are not read; 0 if events never expire.
    /// </summary>
    public Func<long> OldestTicks { get; }

    /// <summary>The statements for rows that are written together with events.</summary>
    public RoomRows Rows { get; }

    /// <summary>The lists of each user's rooms and each room's members.</summary>
    public OwnRooms Lists { get; }

    /// <summary>The files that are attached to messages.</summary>
    public RoomFiles Files { get; }

    public RoomCatalog Catalog { get; }

    public DisplayNames Names { get; }

    public Conversations Conversations { get; }

    public JournalBacklog Backlog { get; }

    public UnreadCounts Unread { get; }

    public VisiblePreviews Previews { get; }

    public UserMentions Mentions { get; }

    public ThreadReader Threads { get; }

    public DraftTable Drafts { get; }

    public NotifyChoices Choices { get; }

    public Bots Bots { get; } = new();

    /// <summary>Returns the persistence id for a room's key.</summary>
    public static string IdOf(string room) => RoomTraits.Of(room).IdPrefix + RoomKey.NameOf(room);

    /// <summary>Returns the room's key for a persistence id.</summary>
    public static string RoomOf(string id) =>
        RoomTraits.OfId(id).KeyOf(id[(id.IndexOf('/', StringComparison.Ordinal) + 1)..]);

    /// <inheritdoc cref="EntityJournal.IsUnavailable" />
    public bool IsUnavailable() => Entities.IsUnavailable();

    /// <summary>Returns the events after a sequence number, in order.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    /// <exception cref="InvalidDataException">A newer release wrote one of them.</exception>
    public async Task<List<RoomItem>> ReadAsync(string room, long after, int limit)
    {
        var page = new StoreStatement(_pageSql, ("id", IdOf(room)), ("after", after), ("limit", limit))
        {
            IsLookup = true,
        };
        var items = (await RowsAsync(page).ConfigureAwait(false)).ConvertAll(row => row.Stored.ToItem(row.Seq));
        // The new text of an edit is stored only in the message's own row, so it is read from there.
        var edited = items.Select(i => i.Event).OfType<EditedEvent>().Select(e => e.MessageSeq).Distinct().ToList();
        if (edited.Count == 0)
            return items;
        var messages = (await ReadBySeqAsync(room, edited).ConfigureAwait(false)).ToDictionary(
            row => row.Seq,
            row => row.Stored.Event
        );
        return items.ConvertAll(item =>
            item.Event is EditedEvent edit
                ? item with
                {
                    Event = edit.WithContentOf(messages.GetValueOrDefault(edit.MessageSeq), item.Seq),
                }
                : item
        );
    }

    /// <summary>Returns the first or the newest messages in a range of sequence numbers, the oldest first.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<RoomItem>> MessagesAsync(string room, long after, long last, int limit, bool newest) =>
        _messages.ReadAsync(new EventSpan(IdOf(room), after, last), limit, newest);

    /// <summary>Returns one event; null if it does not exist or has expired.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    /// <exception cref="InvalidDataException">A newer release wrote it.</exception>
    public async Task<StoredEvent?> FindAsync(string room, long seq) =>
        (await ReadBySeqAsync(room, [seq]).ConfigureAwait(false)) is [var row] ? row.Stored : null;

    /// <summary>
    /// Returns the sequence number up to which a room's events may be deleted; 0 for none. One call covers a limited
    /// number of events.
    /// </summary>
    /// <param name="room">The room's key.</param>
    /// <param name="snapshot">The sequence number of the room's saved snapshot.</param>
    /// <param name="retention">The limits of the history.</param>
    /// <param name="now">The current wall-clock time.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<long> FindDeletableAsync(string room, long snapshot, EventRetention retention, DateTimeOffset now)
    {
        // Nearly always the oldest event must stay, so the others need not be read.
        var deletable = await FindDeletableAsync(room, snapshot, retention, now, 1).ConfigureAwait(false);
        return deletable == 0
            ? 0
            : await FindDeletableAsync(room, snapshot, retention, now, DeletableMax).ConfigureAwait(false);
    }

    /// <summary>
    /// Adds an event's statements for messages, files and memberships. A changed message's row is rewritten, so that
    /// history pages and later backups do not contain its previous text.
    /// </summary>
    public StoredEvent WithRows(string room, StoredEvent stored, long seq, StoredEvent? message)
    {
        if (stored.Event is ChangedEvent changed && message is { Event: SaidEvent original })
        {
            var rewritten = message with
            {
                Event = changed.Apply(original, seq),
                Fingerprint = changed.RemovesText ? 0 : message.Fingerprint,
            };
            var rewrite = Rows.Rewrite(room, changed.MessageSeq, rewritten);
            return changed is DeletedEvent && original.Files.Count > 0
                ? stored with
                {
                    ExtraStatements = [rewrite, Files.Delete(room, changed.MessageSeq)],
                    DeletedFiles = original.Files,
                }
                : stored with
                {
                    ExtraStatements = [rewrite],
                };
        }

        var rows = Rows.StatementsFor(room, stored, seq);
        if (stored.Event is CreatedEvent { SharesHistory: true })
            rows = [.. rows, new RoomStarts(Store, Reader).Share(room, seq)];
        if (stored.Event is SaidEvent { Files: { Count: > 0 } files })
            return stored with { ExtraStatements = [Files.Attach(room, seq, files), .. rows] };
        return rows.Count > 0 ? stored with { ExtraStatements = rows } : stored;
    }

    public void Dispose() => Files.Dispose();

    private Task<long> FindDeletableAsync(
        string room,
        long snapshot,
        EventRetention retention,
        DateTimeOffset now,
        int limit
    ) =>
        Reader.RunAsync(
            new StoreStatement(_agesSql, ("id", IdOf(room)), ("upTo", snapshot), ("limit", limit)),
            async reader =>
            {
                var deletable = 0L;
                while (
                    await reader.ReadAsync().ConfigureAwait(false)
                    && retention.MayDelete(
                        reader.GetInt64(0),
                        new DateTimeOffset(reader.GetInt64(1), TimeSpan.Zero),
                        snapshot,
                        now
                    )
                )
                    deletable = reader.GetInt64(0);
                return deletable;
            }
        );

    /// <summary>Returns those of some events that exist and have not expired.</summary>
    public Task<List<(long Seq, StoredEvent Stored)>> ReadBySeqAsync(string room, IEnumerable<long> seqs) =>
        RowsAsync(
            new(
                $"{_bySeqSql} ({string.Join(',', seqs.Select(seq => seq.ToString(CultureInfo.InvariantCulture)))})",
                ("id", IdOf(room))
            )
        );

    private Task<List<(long Seq, StoredEvent Stored)>> RowsAsync(StoreStatement statement) =>
        Reader.ReadAsync(statement with { Values = [.. statement.Values, ("oldest", OldestTicks())] }, row =>
            (row.GetInt64(0), EventRow.At(row, 1).Decode())
        );
}
