using System.Data.Common;
using System.Globalization;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Reads the rooms' rows straight from the journal's table. Thread-safe.</summary>
internal sealed class RoomJournal : EntityJournal, IDisposable
{
    /// <summary>Begins the ids of the rooms in which nodes check themselves. No user can name one.</summary>
    public const string ProbePrefix = "room/\u0001";

    private const int RetiredMax = 2 * SnapshotRule.TailMax; // More than comes until the room looks again.

    private readonly string _read;
    private readonly string _some;
    private readonly string _ages;
    private readonly string _messages;

    /// <param name="store">Where they are.</param>
    /// <param name="age">No read returns older events; zero for any age.</param>
    /// <param name="clock">Tells the age; the system's by default.</param>
    public RoomJournal(StoreAddress store, TimeSpan age = default, TimeProvider? clock = null)
        : base(store)
    {
        clock ??= TimeProvider.System;
        OldestTicks = () => age > TimeSpan.Zero ? (clock.GetUtcNow() - age).UtcTicks : 0;
        Rows = new RoomRows(store);
        Lists = new OwnRooms(store, Reader, OldestTicks);
        Files = new RoomFiles(store, OldestTicks);
        Catalog = new RoomCatalog(store, Reader);
        Names = new DisplayNames(store, Reader);
        Conversations = new Conversations(store, Reader);
        Unread = new UnreadCounts(store, Reader, OldestTicks);
        Mentions = new UserMentions(store, OldestTicks, clock);
        Drafts = new DraftTable(store, Reader);
        var table = store.Table(JournalSchema.Journal);
        var kept = "NOT deleted AND created >= @oldest";
        _read =
            $"SELECT sequence_number, manifest, message FROM {table} WHERE persistence_id = @id AND sequence_number > @after AND {kept} ORDER BY sequence_number LIMIT @limit";
        _some =
            $"SELECT sequence_number, manifest, message FROM {table} WHERE persistence_id = @id AND {kept} AND sequence_number IN ";
        _messages = $"""
            SELECT sequence_number, manifest, message FROM {table}
            WHERE persistence_id = @id AND sequence_number > @after AND sequence_number <= @last AND manifest = '{RoomWire.Message}' AND {kept}
            ORDER BY sequence_number
            """;
        _ages = $"""
            SELECT sequence_number, created FROM {table}
            WHERE persistence_id = @id AND sequence_number <= @upTo AND {RoomSchema.IsFed(store)}
            ORDER BY sequence_number LIMIT @limit
            """;
    }

    /// <summary>When the oldest event that may be read was written.</summary>
    public Func<long> OldestTicks { get; }

    /// <summary>What else is written with events.</summary>
    public RoomRows Rows { get; }

    /// <summary>Who is in which room.</summary>
    public OwnRooms Lists { get; }

    /// <summary>What messages carry.</summary>
    public RoomFiles Files { get; }

    public RoomCatalog Catalog { get; }

    public DisplayNames Names { get; }

    public Conversations Conversations { get; }

    public UnreadCounts Unread { get; }

    public UserMentions Mentions { get; }

    public DraftTable Drafts { get; }

    /// <summary>The persistence id of a room.</summary>
    public static string IdOf(string room) => RoomTraits.Of(room).IdPrefix + RoomKey.NameOf(room);

    /// <summary>The room of a persistence id.</summary>
    public static string RoomOf(string id) =>
        RoomTraits.OfId(id).KeyOf(id[(id.IndexOf('/', StringComparison.Ordinal) + 1)..]);

    /// <summary>Events behind a sequence, in order.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    /// <exception cref="InvalidDataException">A later release wrote one of them.</exception>
    public async Task<List<RoomItem>> ReadAsync(string room, long after, int limit)
    {
        var page = new StoreStatement(_read, ("id", IdOf(room)), ("after", after), ("limit", limit))
        {
            IsLookup = true,
        };
        var items = (await RowsAsync(page).ConfigureAwait(false)).ConvertAll(row => row.Stored.ToItem(row.Seq));
        // The new text of a message stands in the message alone.
        var edited = items.Select(i => i.Event).OfType<EditedEvent>().Select(e => e.Of).Distinct().ToList();
        if (edited.Count == 0)
            return items;
        var messages = (await SomeAsync(room, edited).ConfigureAwait(false)).ToDictionary(
            row => row.Seq,
            row => row.Stored.Event
        );
        return items.ConvertAll(item =>
            item.Event is EditedEvent edit
                ? item with
                {
                    Event = edit.WithContentOf(messages.GetValueOrDefault(edit.Of), item.Seq),
                }
                : item
        );
    }

    /// <summary>The first or the newest messages among the events after one sequence number, up to another. The oldest comes first.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<List<RoomItem>> MessagesAsync(string room, long after, long last, int limit, bool newest)
    {
        var page = new StoreStatement(
            $"{_messages} {(newest ? "DESC" : "")} LIMIT @limit",
            ("id", IdOf(room)),
            ("after", after),
            ("last", last),
            ("limit", limit)
        );
        return
        [
            .. (await RowsAsync(page).ConfigureAwait(false))
                .Select(row => row.Stored.ToItem(row.Seq))
                .OrderBy(item => item.Seq),
        ];
    }

    /// <summary>One event; null where it is not kept.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    /// <exception cref="InvalidDataException">A later release wrote it.</exception>
    public async Task<StoredEvent?> FindAsync(string room, long seq) =>
        (await SomeAsync(room, [seq]).ConfigureAwait(false)) is [var row] ? row.Stored : null;

    /// <summary>Up to which event a room's history may go, a slice at a time; 0 for none.</summary>
    /// <param name="room">The room.</param>
    /// <param name="snapshot">A snapshot holds all up to this event.</param>
    /// <param name="retention">What is kept.</param>
    /// <param name="now">By the clock of people.</param>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<long> RetiredAsync(string room, long snapshot, EventRetention retention, DateTimeOffset now)
    {
        // Nearly always the oldest one is to stay, and the others need no look.
        var retired = await RetiredAsync(room, snapshot, retention, now, 1).ConfigureAwait(false);
        return retired == 0 ? 0 : await RetiredAsync(room, snapshot, retention, now, RetiredMax).ConfigureAwait(false);
    }

    public void Dispose() => Files.Dispose();

    private Task<long> RetiredAsync(
        string room,
        long snapshot,
        EventRetention retention,
        DateTimeOffset now,
        int limit
    ) =>
        Reader.RunAsync(
            new StoreStatement(_ages, ("id", IdOf(room)), ("upTo", snapshot), ("limit", limit)),
            async reader =>
            {
                var retired = 0L;
                while (
                    await reader.ReadAsync().ConfigureAwait(false)
                    && retention.LetsGo(
                        reader.GetInt64(0),
                        new DateTimeOffset(reader.GetInt64(1), TimeSpan.Zero),
                        snapshot,
                        now
                    )
                )
                    retired = reader.GetInt64(0);
                return retired;
            }
        );

    private Task<List<(long Seq, StoredEvent Stored)>> SomeAsync(string room, IEnumerable<long> seqs) =>
        RowsAsync(
            new(
                $"{_some}({string.Join(',', seqs.Select(seq => seq.ToString(CultureInfo.InvariantCulture)))})",
                ("id", IdOf(room))
            )
        );

    private Task<List<(long Seq, StoredEvent Stored)>> RowsAsync(StoreStatement statement) =>
        Reader.ReadAsync(statement with { Values = [.. statement.Values, ("oldest", OldestTicks())] }, row =>
            (row.GetInt64(0), RoomWire.ReadEvent(row.GetString(1), row.GetFieldValue<byte[]>(2)))
        );
}
