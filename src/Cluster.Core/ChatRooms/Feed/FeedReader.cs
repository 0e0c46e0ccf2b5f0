using System.Data.Common;
using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Feed;

/// <summary>A row of the journal, as the feed reads it.</summary>
/// <param name="Position">The row's journal position (<c>ordering</c>).</param>
/// <param name="Created">When the row was written, in ticks.</param>
/// <param name="Room">
/// The room's key, or null if the row is not for the feed, such as an event of the application's own persistent actors.
/// </param>
/// <param name="Item">The event, or null if there is no room or the event cannot be read.</param>
internal readonly record struct FeedRow(long Position, long Created, string? Room, RoomItem? Item)
{
    /// <summary>
    /// Whether the row belongs to a readiness probe, which a starting node writes and deletes again. SQLite then reuses
    /// its position, so a cursor must never point to it.
    /// </summary>
    public bool IsTemporary { get; init; }

    public bool IsImported { get; init; }

    /// <summary>Whether a transfer has brought the event, and left its notice to this cluster.</summary>
    public bool IsTransferred { get; init; }

    /// <summary>Since when the row has waited, in ticks. An imported row has the time of its original.</summary>
    public long WaitsSince => IsImported ? DateTime.UtcNow.Ticks : Created;

    public long Seq { get; init; }

    /// <summary>
    /// For a handler of entities, the event; null if it cannot be read, or its entity has been deleted since.
    /// </summary>
    public JsonItem? EntityItem { get; init; }

    /// <summary>The size of the stored event in bytes.</summary>
    public int Bytes { get; init; }

    /// <summary>
    /// Why the event cannot be read, or null if it can. It may be damaged, or written by a later release.
    /// </summary>
    public string? DecodeError { get; init; }

    public long AtUnixMs => Item?.AtUnixMs ?? new DateTimeOffset(Created, TimeSpan.Zero).ToUnixTimeMilliseconds();
}

/// <summary>
/// Reads the journal in the order of its positions. It never skips a missing position that an open transaction may
/// still fill.
/// </summary>
/// <remarks>
/// <see cref="JournalPositions"/> explains when a gap is final. <see cref="ReadAsync"/> must not be called
/// concurrently; the other methods are thread-safe. All throw <see cref="DbException"/> while the database is
/// unavailable.
/// </remarks>
/// <param name="store">The database.</param>
/// <param name="kind">The kind whose entities are read; null for rooms and conferences.</param>
/// <param name="notices">The notices that the handler sends, for which it gets transferred events too.</param>
internal sealed class FeedReader(
    StoreAddress store,
    EntityKind? kind = null,
    PendingNotices notices = PendingNotices.None
)
{
    /// <summary>The most rows that one read returns.</summary>
    public const int RowsMax = 5_000;

    private const int MaxBytesPerRead = 8 * 1024 * 1024;
    private const int MaxConnections = 4;

    private readonly StoreReader _reader = new(store, MaxConnections);
    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>The position up to which all gaps are known to be final.</summary>
    private long _settled;

    /// <summary>The position that becomes settled once these open transactions have ended.</summary>
    private (long Position, List<string> Writers)? _awaited;

    /// <summary>
    /// When the first row after an open gap was written, in ticks. The last read withheld that row and all later ones.
    /// It is 0 if nothing was withheld.
    /// </summary>
    public long HeldBackSince { get; private set; }

    /// <summary>The SQL for the number of the event before a row of the kind, which shows a gap.</summary>
    private string PreviousSeq =>
        kind is null
            ? "NULL"
            : $"""
                CASE WHEN sequence_number > 1 AND persistence_id LIKE '{kind.PersistenceIdPrefix}%' THEN (
                    SELECT sequence_number FROM {_journal}
                    WHERE persistence_id = j.persistence_id AND sequence_number < j.sequence_number
                    ORDER BY sequence_number DESC LIMIT 1) END
                """;

    /// <summary>Reads the rows after a position, up to the first gap in which another row may still appear.</summary>
    public async Task<List<FeedRow>> ReadAsync(long after)
    {
        if (
            _awaited is var (position, writers)
            && !(await WritersAsync().ConfigureAwait(false)).Intersect(writers).Any()
        )
        {
            _settled = position;
            _awaited = null;
        }
        var rows = await ReadRowsAsync($"ordering > @after ORDER BY ordering LIMIT {RowsMax}", ("after", after))
            .ConfigureAwait(false);
        var safe = store.Engine.HasOneWriter ? rows.Count : SafeCount(rows, after, _settled);
        HeldBackSince = safe < rows.Count ? rows[safe].WaitsSince : 0;
        if (safe < rows.Count)
            _awaited ??= (rows[^1].Position, await WritersAsync().ConfigureAwait(false));
        return [.. rows.Take(safe).Where(row => !row.IsTemporary)];
    }

    /// <summary>
    /// Reads the rows at the given positions, in order. If they are large, only the first ones are returned.
    /// </summary>
    public Task<List<FeedRow>> ReadAtAsync(IEnumerable<long> positions) =>
        ReadRowsAsync($"ordering IN ({ListOf(positions)}) ORDER BY ordering");

    /// <summary>Reads all existing rows at the given ascending positions, and drops their content.</summary>
    public async Task<List<FeedRow>> ReadAllAtAsync(IReadOnlyList<long> positions)
    {
        var all = new List<FeedRow>();
        var after = 0L;
        while (positions.Where(position => position > after).Take(RowsMax).ToList() is { Count: > 0 } next)
        {
            var rows = await ReadAtAsync(next).ConfigureAwait(false);
            all.AddRange(rows.Select(row => row with { Item = null, EntityItem = null }));
            after = rows.Count > 0 ? rows[^1].Position : next[^1];
        }
        return all;
    }

    /// <summary>
    /// Reads the next events of one room, up to a position that <see cref="ReadAsync"/> has already passed. The
    /// <c>+ 0</c> in the SQL keeps the database from choosing the index on <c>ordering</c>.
    /// </summary>
    public Task<List<FeedRow>> ReadRoomAsync(string room, long afterSeq, long upTo, int count) =>
        ReadRowsAsync(
            $"""
            persistence_id = @id AND sequence_number > @seq AND ordering + 0 <= @upTo
            ORDER BY sequence_number LIMIT {count}
            """,
            ("id", kind is null ? RoomJournal.IdOf(room) : EntityKind.PersistenceIdOf(room)),
            ("seq", afterSeq),
            ("upTo", upTo)
        );

    /// <summary>Returns whether the database still has a row that was read earlier.</summary>
    public async Task<bool> ExistsAsync(FeedRow row) =>
        (
            await _reader
                .ReadAsync(
                    new(
                        $"SELECT 1 FROM {_journal} WHERE ordering = @position AND created = @created",
                        ("position", row.Position),
                        ("created", row.Created)
                    ),
                    _ => true
                )
                .ConfigureAwait(false)
        ).Count > 0;

    /// <summary>Formats positions as a comma-separated list.</summary>
    public static string ListOf(IEnumerable<long> positions) =>
        string.Join(',', positions.Select(position => position.ToString(CultureInfo.InvariantCulture)));

    /// <summary>Returns the number of rows before the first gap that is not known to be final.</summary>
    internal static int SafeCount(List<FeedRow> rows, long after, long settled)
    {
        var count = 0;
        while (count < rows.Count && (rows[count].Position == after + 1 || rows[count].Position <= settled))
            after = rows[count++].Position;
        return count;
    }

    private static FeedRow WithEntityEvent(FeedRow read, DbDataReader row)
    {
        var bytes = row.GetFieldValue<byte[]>(6);
        read = read with { Room = EntityKind.KeyOfPersistenceId(row.GetString(2)), Bytes = bytes.Length };
        try
        {
            if (row.GetBoolean(4))
                return read;
            var item = JsonRow.Read($"{row.GetValue(5)}", bytes).ToItem(read.Seq);
            var previous = row.IsDBNull(7) ? 0 : row.GetInt64(7);
            if (previous != read.Seq - 1 && !item.Content.IsDeletion)
                throw JsonRow.GapError(previous, read.Seq);
            return read with { EntityItem = item };
        }
        catch (InvalidDataException cause)
        {
            return read with { DecodeError = cause.Message };
        }
    }

    private FeedRow ParseRow(DbDataReader row)
    {
        var id = row.GetString(2);
        var isTemporary = id.StartsWith(RoomJournal.ProbePrefix, StringComparison.Ordinal);
        var read = new FeedRow(row.GetInt64(0), row.GetInt64(1), null, null)
        {
            Seq = row.GetInt64(3),
            IsTemporary = isTemporary,
        };
        if (kind is not null)
            return id.StartsWith(kind.PersistenceIdPrefix, StringComparison.Ordinal)
                ? WithEntityEvent(read, row)
                : read;
        if (isTemporary || row.GetBoolean(4) || !JournalSchema.IsOfARoom(id))
            return read;
        var eventRow = EventRow.At(row, 5);
        read = read with { Room = RoomJournal.RoomOf(id), Bytes = eventRow.Bytes.Length };
        try
        {
            var stored = eventRow.Decode();
            return stored.Import is not { } mark || (mark.Pending & notices) != PendingNotices.None
                ? read with
                {
                    Item = stored.ToItem(read.Seq),
                    IsTransferred = stored.Import is not null,
                }
                : read with
                {
                    Room = null,
                    IsImported = true,
                };
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            return read with { DecodeError = cause.Message };
        }
    }

    private Task<List<FeedRow>> ReadRowsAsync(string conditionAndOrder, params (string Name, object Value)[] values) =>
        _reader.RunAsync(
            new StoreStatement(
                $"""
                SELECT ordering, created, persistence_id, sequence_number, deleted, manifest, message, {PreviousSeq}
                FROM {_journal} j
                WHERE {conditionAndOrder}
                """,
                values
            ),
            async reader =>
            {
                var rows = new List<FeedRow>();
                for (
                    var bytes = 0L;
                    bytes < MaxBytesPerRead && await reader.ReadAsync().ConfigureAwait(false);
                    bytes += rows[^1].Bytes
                )
                    rows.Add(ParseRow(reader));
                return rows;
            }
        );

    private Task<List<string>> WritersAsync() => JournalPositions.WritersAsync(store, _reader);
}
