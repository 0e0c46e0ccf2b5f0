using System.Data.Common;
using System.Globalization;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Feed;

/// <summary>A row of the journal.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Created">When it was written, in ticks.</param>
/// <param name="Room">Null if it is no event for the feed, such as one of the application's own persistent actors.</param>
/// <param name="Item">The event; null without a room, or if it cannot be read.</param>
internal readonly record struct FeedRow(long Position, long Created, string? Room, RoomItem? Item)
{
    /// <summary>A starting node writes it and deletes it again. SQLite then reuses its position, so no cursor may rest on it.</summary>
    public bool IsTemporary { get; init; }

    public long Seq { get; init; }

    /// <summary>The size of the stored event.</summary>
    public int Bytes { get; init; }

    /// <summary>Why the event cannot be read: it is damaged, or a later release wrote it.</summary>
    public string? Fault { get; init; }

    public long AtUnixMs => Item?.AtUnixMs ?? new DateTimeOffset(Created, TimeSpan.Zero).ToUnixTimeMilliseconds();
}

/// <summary>Reads the journal in the order of its positions, and never passes one that a transaction may still fill.</summary>
/// <remarks>
/// <see cref="JournalPositions"/> explains when a missing position is final. <see cref="ReadAsync"/> takes one call at a
/// time; the other methods are thread-safe. All throw <see cref="DbException"/> while the database is unavailable.
/// </remarks>
internal sealed class FeedReader(StoreAddress store)
{
    public const int RowsMax = 5_000;

    private const int BytesMax = 8 * 1024 * 1024;
    private const int ConnectionsMax = 4;

    private readonly StoreReader _reader = new(store, ConnectionsMax);
    private readonly string _journal = store.Table(JournalSchema.Journal);
    private long _settled;
    private (long Position, List<string> Writers)? _awaited;

    /// <summary>When the first row was written that the last read has held back, in ticks; 0 for none.</summary>
    public long HeldBackSince { get; private set; }

    /// <summary>The rows that follow a position, as far as no other can appear between them.</summary>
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
        var rows = await RowsAsync($"ordering > @after ORDER BY ordering LIMIT {RowsMax}", ("after", after))
            .ConfigureAwait(false);
        var safe = store.Engine.HasOneWriter ? rows.Count : SafeCount(rows, after, _settled);
        HeldBackSince = safe < rows.Count ? rows[safe].Created : 0;
        if (safe < rows.Count)
            _awaited ??= (rows[^1].Position, await WritersAsync().ConfigureAwait(false));
        return [.. rows.Take(safe).Where(row => !row.IsTemporary)];
    }

    /// <summary>The rows at some positions, in their order; only the first ones if they are large.</summary>
    public Task<List<FeedRow>> AtAsync(IEnumerable<long> positions) =>
        RowsAsync($"ordering IN ({ListOf(positions)}) ORDER BY ordering");

    /// <summary>All rows that exist at ascending positions, without their content.</summary>
    public async Task<List<FeedRow>> AllAtAsync(IReadOnlyList<long> positions)
    {
        var all = new List<FeedRow>();
        for (
            var after = 0L;
            positions.Where(position => position > after).Take(RowsMax).ToList() is { Count: > 0 } next;

        )
        {
            var rows = await AtAsync(next).ConfigureAwait(false);
            all.AddRange(rows.Select(row => row with { Item = null }));
            after = rows.Count > 0 ? rows[^1].Position : next[^1];
        }
        return all;
    }

    /// <summary>The next events of one room, up to a position that <see cref="ReadAsync"/> has passed.</summary>
    public Task<List<FeedRow>> OfRoomAsync(string room, long afterSeq, long upTo, int count) =>
        RowsAsync(
            $"persistence_id = @id AND sequence_number > @seq AND ordering + 0 <= @upTo ORDER BY sequence_number LIMIT {count}",
            ("id", RoomJournal.IdOf(room)),
            ("seq", afterSeq),
            ("upTo", upTo)
        ); // The addition keeps the planner off the index of positions.

    /// <summary>Whether the database still has a row.</summary>
    public async Task<bool> HasAsync(FeedRow row) =>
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

    /// <summary>Positions with commas between them.</summary>
    public static string ListOf(IEnumerable<long> positions) =>
        string.Join(',', positions.Select(position => position.ToString(CultureInfo.InvariantCulture)));

    /// <summary>How many rows come before the first gap that is not known to be final.</summary>
    internal static int SafeCount(List<FeedRow> rows, long after, long settled)
    {
        var count = 0;
        while (count < rows.Count && (rows[count].Position == after + 1 || rows[count].Position <= settled))
            after = rows[count++].Position;
        return count;
    }

    private static FeedRow RowOf(DbDataReader row)
    {
        var id = row.GetString(2);
        var isTemporary = id.StartsWith(RoomJournal.ProbePrefix, StringComparison.Ordinal);
        var read = new FeedRow(row.GetInt64(0), row.GetInt64(1), null, null)
        {
            Seq = row.GetInt64(3),
            IsTemporary = isTemporary,
        };
        if (isTemporary || row.GetBoolean(4) || !JournalSchema.IsOfARoom(id))
            return read;
        var content = row.GetFieldValue<byte[]>(6);
        read = read with { Room = RoomJournal.RoomOf(id), Bytes = content.Length };
        try
        {
            return read with { Item = RoomWire.ReadEvent(row.GetString(5), content).ToItem(read.Seq) };
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            return read with { Fault = cause.Message };
        }
    }

    private Task<List<FeedRow>> RowsAsync(string which, params (string Name, object Value)[] values) =>
        _reader.RunAsync(
            new StoreStatement(
                $"SELECT ordering, created, persistence_id, sequence_number, deleted, manifest, message FROM {_journal} WHERE {which}",
                values
            ),
            async reader =>
            {
                var rows = new List<FeedRow>();
                for (
                    var bytes = 0L;
                    bytes < BytesMax && await reader.ReadAsync().ConfigureAwait(false);
                    bytes += rows[^1].Bytes
                )
                    rows.Add(RowOf(reader));
                return rows;
            }
        );

    private Task<List<string>> WritersAsync() => JournalPositions.WritersAsync(store, _reader);
}
