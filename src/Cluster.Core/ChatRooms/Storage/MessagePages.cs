using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Reads pages of a room's messages, without the other events between them. Thread-safe.</summary>
/// <remarks>
/// Each event stores the number of messages up to it, so a binary search can skip a long run of other events.
/// </remarks>
internal sealed class MessagePages(StoreAddress store, StoreReader reader, Func<long> oldestKeptTicks)
{
    /// <summary>A run of other events that is shorter than this is cheaper to read than to skip.</summary>
    private const int RunMin = 500;

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Returns the oldest or the newest messages in a range of sequence numbers, the oldest first.</summary>
    /// <exception cref="System.Data.Common.DbException">The database is unavailable.</exception>
    public async Task<List<RoomItem>> ReadAsync(EventSpan rest, int limit, bool newest)
    {
        List<RoomItem> found = [];
        var (length, hasSkipped) = ((long)limit + RunMin, false);
        while (rest.Length > 0 && found.Count < limit)
        {
            (var near, rest) = Split(rest, length, newest);
            var messages = await ScanAsync(near, limit - found.Count, newest).ConfigureAwait(false);
            found.AddRange(messages);
            if (messages.Count > 0)
                hasSkipped = false;
            else if (hasSkipped)
                length = long.MaxValue; // The events have no numbers of messages, or the messages have expired.
            else if (rest.Length > 0)
                (rest, hasSkipped) = (await SkipRunAsync(rest, newest).ConfigureAwait(false), true);
        }

        return [.. found.OrderBy(item => item.Seq)];
    }

    /// <summary>Cuts some events off one end of a span.</summary>
    private static (EventSpan Near, EventSpan Far) Split(EventSpan span, long length, bool newest)
    {
        var cut = newest ? span.Last - Math.Min(length, span.Length) : span.After + Math.Min(length, span.Length);
        var (older, newer) = (span with { Last = cut }, span with { After = cut });
        return newest ? (newer, older) : (older, newer);
    }

    /// <summary>Returns the span without most of the events at one end that are known not to be messages.</summary>
    private async Task<EventSpan> SkipRunAsync(EventSpan span, bool newest)
    {
        var (inRun, beyond) = newest ? (span.Last, span.After) : (span.After, span.Last);
        if (await MessagesUpToAsync(span.Id, inRun).ConfigureAwait(false) is not { } messages)
            return span;
        while (Math.Abs(beyond - inRun) > RunMin)
        {
            var middle = inRun + ((beyond - inRun) / 2);
            if (await MessagesUpToAsync(span.Id, middle).ConfigureAwait(false) == messages)
                inRun = middle;
            else
                beyond = middle;
        }

        return newest ? span with { Last = inRun } : span with { After = inRun };
    }

    private async Task<long?> MessagesUpToAsync(string id, long seq)
    {
        var select = $"SELECT message FROM {_journal} WHERE persistence_id = @id AND sequence_number = @seq";
        var rows = await reader
            .ReadAsync(new(select, ("id", id), ("seq", seq)), row => EventRow.SummaryAt(row, 0))
            .ConfigureAwait(false);
        return rows is [{ HasMessages: true } stored] ? stored.Messages : null;
    }

    private Task<List<RoomItem>> ScanAsync(EventSpan span, int limit, bool newest) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT sequence_number, manifest, message FROM {_journal}
                WHERE persistence_id = @id AND sequence_number > @after AND sequence_number <= @last
                    AND manifest = '{RoomWire.Message}' AND NOT deleted AND created >= @oldest
                ORDER BY sequence_number {(newest ? "DESC" : "")} LIMIT @limit
                """,
                ("id", span.Id),
                ("after", span.After),
                ("last", span.Last),
                ("oldest", oldestKeptTicks()),
                ("limit", limit)
            ),
            row => EventRow.At(row, 1).Decode().ToItem(row.GetInt64(0))
        );
}
