using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>A row of the journal.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Created">When it was written, in ticks.</param>
/// <param name="Room">Null if it is no event for the feed, such as one of the application's own persistent actors.</param>
/// <param name="Item">The event; null without a room.</param>
internal readonly record struct FeedRow(long Position, long Created, string? Room, RoomItem? Item)
{
    /// <summary>A starting node writes it and deletes it again. SQLite then reuses its position, so no cursor may rest on it.</summary>
    public bool IsTemporary { get; init; }
}

/// <summary>Reads the journal in the order of its positions, and never passes one that a transaction may still fill. One call at a time.</summary>
/// <remarks><see cref="JournalPositions"/> explains when a missing position is final.</remarks>
internal sealed class FeedReader(StoreAddress store)
{
    public const int RowsMax = 5_000;

    private const int BytesMax = 8 * 1024 * 1024;

    private readonly StoreReader _reader = new(store);
    private readonly string _journal = store.Table(JournalSchema.Journal);
    private long _settled;
    private (long Position, List<string> Writers)? _awaited;

    /// <summary>When the first row was written that the last read has held back, in ticks; 0 for none.</summary>
    public long HeldBackSince { get; private set; }

    /// <summary>The rows that follow a position, as far as no other can appear between them.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    /// <exception cref="InvalidDataException">A later release wrote the next row.</exception>
    public async Task<List<FeedRow>> ReadAsync(long after)
    {
        if (_awaited is var (position, writers) && !(await WritersAsync().ConfigureAwait(false)).Intersect(writers).Any())
        {
            _settled = position;
            _awaited = null;
        }
        var rows = await RowsAsync(after).ConfigureAwait(false);
        var safe = store.IsPostgres ? SafeCount(rows, after, _settled) : rows.Count; // SQLite has one writer at a time.
        HeldBackSince = safe < rows.Count ? rows[safe].Created : 0;
        if (safe < rows.Count) _awaited ??= (rows[^1].Position, await WritersAsync().ConfigureAwait(false));
        return [.. rows.Take(safe).Where(row => !row.IsTemporary)];
    }

    /// <summary>How many rows come before the first gap that is not known to be final.</summary>
    internal static int SafeCount(List<FeedRow> rows, long after, long settled)
    {
        var count = 0;
        while (count < rows.Count && (rows[count].Position == after + 1 || rows[count].Position <= settled)) after = rows[count++].Position;
        return count;
    }

    private static FeedRow RowOf(DbDataReader row, ref long bytes)
    {
        var id = row.GetString(2);
        var isTemporary = id.StartsWith(RoomJournal.ProbePrefix, StringComparison.Ordinal);
        if (isTemporary || row.GetBoolean(4) || !JournalSchema.IsOfARoom(id))
            return new FeedRow(row.GetInt64(0), row.GetInt64(1), null, null) { IsTemporary = isTemporary };
        var content = row.GetFieldValue<byte[]>(6);
        bytes += content.Length;
        return new FeedRow(row.GetInt64(0), row.GetInt64(1), RoomJournal.RoomOf(id), RoomWire.ReadEvent(row.GetString(5), content).ToItem(row.GetInt64(3)));
    }

    private Task<List<FeedRow>> RowsAsync(long after) => _reader.RunAsync(
        new StoreStatement(
            $"""
            SELECT ordering, created, persistence_id, sequence_number, deleted, manifest, message FROM {_journal}
            WHERE ordering > @after ORDER BY ordering LIMIT {RowsMax}
            """,
            ("after", after)),
        async reader =>
        {
            var rows = new List<FeedRow>();
            for (var bytes = 0L; bytes < BytesMax && await reader.ReadAsync().ConfigureAwait(false);) rows.Add(RowOf(reader, ref bytes));
            return rows;
        });

    private Task<List<string>> WritersAsync() => JournalPositions.WritersAsync(store, _reader);
}
