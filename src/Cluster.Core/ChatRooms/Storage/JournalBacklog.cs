using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// A range of a room's events: after one sequence number, up to another. <c>Id</c> is the persistence id.
/// </summary>
internal readonly record struct EventSpan(string Id, long After, long Last = long.MaxValue)
{
    public long Length => Last - After;
}

/// <summary>The events that a query needs, as far as a background task has not processed them.</summary>
/// <param name="Position">The journal position up to which the task has processed the journal.</param>
/// <param name="Newest">The journal position of the newest event that the query needs.</param>
/// <param name="Spans">A span for each room, the most active room first.</param>
internal sealed record UnprocessedEvents(long Position, long Newest, List<EventSpan> Spans)
{
    public bool IsEmpty => Newest <= Position || Spans.Count == 0;
}

/// <summary>Lets a query read the events that a background task has not processed yet. Thread-safe.</summary>
/// <remarks>
/// A long backlog, as after an upgrade, is read in slices, the newest events first, until <see cref="TimeLimit"/> has
/// passed. The first slice is always read. Of the further slices, only one runs at a time across all queries, so that
/// many users at once do not overload the database.
/// </remarks>
internal sealed class JournalBacklog(StoreAddress store, StoreReader reader, TimeProvider time)
{
    private const int FirstSliceMax = 5_000;
    private const int FirstSlicePerRoomMin = 200;

    private const string IsInSpan =
        "persistence_id = k.id AND sequence_number > k.number1 AND sequence_number <= k.number2";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Held while a query reads a slice other than its first.</summary>
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>The maximum number of events in one slice.</summary>
    public int EventsMax { get; set; } = 50_000;

    /// <summary>After this time, a read begins no further slice.</summary>
    public TimeSpan TimeLimit { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Returns the SQL tables for the journal rows <c>j</c> of some spans after a position. They need the parameters
    /// from <see cref="ValuesOf"/>.
    /// </summary>
    public static string Rows(StoreAddress store)
    {
        // Find the span's last event up to the position. The search runs backwards from the span's end, because only
        // few events usually follow the position. "+ 0" keeps the database from using the index of positions.
        var journal = store.Table(JournalSchema.Journal);
        var isUnprocessed = $"""
            j.persistence_id = k.id AND j.sequence_number <= k.number2 AND j.sequence_number > coalesce((
                SELECT sequence_number FROM {journal}
                WHERE {IsInSpan} AND ordering + 0 <= @position
                ORDER BY sequence_number DESC LIMIT 1), k.number1)
            """;
        return $"{store.Sql.KeyRows} k {store.Sql.LookUp(journal, "j", isUnprocessed)}";
    }

    public static (string, object)[] ValuesOf(StoreAddress store, long position, List<EventSpan> spans) =>
        [
            .. store.Sql.Keys(spans.ConvertAll(span => new QueryKey(span.Id, span.After, span.Last))),
            ("position", position),
        ];

    /// <summary>Calls <paramref name="read"/> for each slice. Returns false if the time limit was reached.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<bool> ReadAsync(UnprocessedEvents events, Func<List<EventSpan>, Task> read)
    {
        if (events.IsEmpty)
            return true;
        if (events.Newest - events.Position <= EventsMax)
        {
            await read(events.Spans).ConfigureAwait(false);
            return true;
        }

        var began = time.GetTimestamp();
        var rest = await ReachingPastAsync(events.Position, events.Spans).ConfigureAwait(false);
        await ReadSliceAsync(FirstSharesOf(rest)).ConfigureAwait(false);
        while (rest.Count > 0 && await TakeTurnAsync(began).ConfigureAwait(false))
        {
            try
            {
                await ReadSliceAsync(SharesOf(rest)).ConfigureAwait(false);
            }
            finally
            {
                _turn.Release();
            }
        }

        return rest.Count == 0;

        // Reads the newest lengths[i] events of each remaining span i, and keeps the older events for a later slice.
        async Task ReadSliceAsync(List<long> lengths)
        {
            var slice = rest.Zip(lengths, (span, length) => span with { After = span.Last - length }).ToList();
            await read(slice).ConfigureAwait(false);
            var older = rest.Select(
                (span, index) => index < slice.Count ? span with { Last = slice[index].After } : span
            );
            rest = await ReachingPastAsync(events.Position, [.. older.Where(span => span.Length > 0)])
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Divides the first slice among the spans. A short span is covered completely, and the others share the rest
    /// equally. The result is shorter than <paramref name="spans"/> if the slice is used up.
    /// </summary>
    private static List<long> FirstSharesOf(List<EventSpan> spans)
    {
        var lengths = spans.ConvertAll(span => Math.Min(span.Length, FirstSliceMax));
        var inShortSpans = lengths.Where(length => length <= FirstSlicePerRoomMin).Sum();
        var longSpans = lengths.Count(length => length > FirstSlicePerRoomMin);
        var share = Math.Max(FirstSlicePerRoomMin, (FirstSliceMax - inShortSpans) / Math.Max(1, longSpans));
        var sum = 0L;
        return [.. lengths.Select(length => Math.Min(length, share)).TakeWhile(one => (sum += one) <= FirstSliceMax)];
    }

    /// <summary>Divides the <see cref="EventsMax"/> events of one slice equally among the spans.</summary>
    private List<long> SharesOf(List<EventSpan> spans) =>
        spans.ConvertAll(span => Math.Min(span.Length, Math.Max(1, EventsMax / spans.Count)));

    /// <summary>
    /// Returns the spans that have an event after a journal position, in the same order. Each is cut to end at its
    /// newest event.
    /// </summary>
    private async Task<List<EventSpan>> ReachingPastAsync(long position, List<EventSpan> spans)
    {
        if (spans.Count == 0)
            return [];
        var newest = $"(SELECT sequence_number FROM {_journal} WHERE {IsInSpan} ORDER BY sequence_number DESC LIMIT 1)";
        var rows = store.Sql.LookUp(_journal, "j", $"j.persistence_id = k.id AND j.sequence_number = {newest}");
        var statement = new StoreStatement(
            $"SELECT k.id, j.sequence_number FROM {store.Sql.KeyRows} k {rows} WHERE j.ordering + 0 > @position",
            ValuesOf(store, position, spans)
        );
        var ends = (
            await reader.ReadAsync(statement, row => (row.GetString(0), row.GetInt64(1))).ConfigureAwait(false)
        ).ToDictionary();
        return [.. spans.Where(span => ends.ContainsKey(span.Id)).Select(span => span with { Last = ends[span.Id] })];
    }

    private async Task<bool> TakeTurnAsync(long began)
    {
        var left = TimeLimit - time.GetElapsedTime(began);
        return left > TimeSpan.Zero && await _turn.WaitAsync(left).ConfigureAwait(false);
    }
}
