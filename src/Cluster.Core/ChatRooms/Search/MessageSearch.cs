using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>
/// Searches messages. It reads the newest messages directly from the journal, and of the older ones only the candidates
/// that the index lists.
/// </summary>
/// <remarks>
/// Every result is checked against the message's current content, so an outdated index never reveals edited or deleted
/// text.
/// </remarks>
internal sealed class MessageSearch : IMessageSearch
{
    private const int MaxSegmentsPerBatch = 64;
    private const int MaxCandidatesPerBatch = 512;
    private const int MaxConnections = 2;

    private readonly StoreAddress _store;
    private readonly RoomJournal _journal;
    private readonly StoreReader _reader;
    private readonly IndexTables _tables;
    private readonly MessageRows _rows;
    private readonly RoomScan _scan;

    public MessageSearch(RoomJournal journal)
    {
        _journal = journal;
        _store = journal.Store;
        _reader = new StoreReader(_store, MaxConnections);
        _tables = new IndexTables(_store);
        _rows = new MessageRows(_store, _reader);
        _scan = new RoomScan(_rows, journal);
    }

    public IndexSizes Sizes { get; set; } = new();

    /// <summary>
    /// Whether the index is enabled. It matters for a search of all rooms while much of the journal is unindexed. If
    /// true, that search reads all unindexed events, however many pages that takes. If false, it covers only the newest
    /// messages of each room.
    /// </summary>
    public bool ExpectsIndex { get; set; }

    public Task<MessagePage> InRoomsOfAsync(
        string user,
        MessageQuery query,
        long before,
        int limit,
        RoomFilter? allowed = null
    ) =>
        CallFailedException.OfStoreAsync(async () =>
        {
            var readable = await _journal.Lists.ReadableAsync(user, allowed).ConfigureAwait(false);
            if (readable.Count == 0)
                return new MessagePage([]);
            if (before == 0)
                before = long.MaxValue;
            return await SearchWithIndexAsync(
                    new PageCollector(query, readable, limit, Sizes.ReadsMax),
                    before,
                    Task.FromResult
                )
                .ConfigureAwait(false)
                ?? await _scan.InRoomsOfAsync(user, readable, query, before, limit).ConfigureAwait(false);
        });

    public Task<MessagePage> InRoomAsync(string room, MessageQuery query, long before, long from, int limit) =>
        CallFailedException.OfStoreAsync(async () =>
        {
            var id = RoomJournal.IdOf(room);
            from = Math.Max(from, query.ReplyTo);
            // The index works with journal positions, so convert the upper bound. Use the position of the last readable
            // event (before - 1) instead of the event after it, which the user may not read if they have been removed
            // from the room.
            if (
                before - from > Sizes.Small
                && await _rows.PositionAsync(id, before - 1).ConfigureAwait(false) is > 0 and var last
            )
            {
                var page = new PageCollector(query, new() { [id] = from }, limit, Sizes.ReadsMax)
                {
                    IsSingleRoom = true,
                };
                if (await SearchWithIndexAsync(page, last + 1, CursorOfAsync).ConfigureAwait(false) is { } found)
                    return found with { Found = [.. found.Found.Where(hit => hit.Item.Seq < before)] };
            }

            return await _scan.InRoomAsync(room, query, before, from, limit, Sizes.ReadsMax).ConfigureAwait(false);

            // Finds the room's first event from a position on, by bisection. Nothing is left below the first readable one.
            async Task<long> CursorOfAsync(long position)
            {
                var (low, high) = (from, before - 1);
                while (low < high)
                {
                    var middle = low + ((high - low) / 2);
                    var isBelow = await _rows.PositionAsync(id, middle).ConfigureAwait(false) < position;
                    (low, high) = isBelow ? (middle + 1, high) : (low, middle);
                }

                return low > Math.Max(from, 1) ? low : 0;
            }
        });

    /// <summary>
    /// Searches with the index. Returns null if too much of the journal is unindexed, and the caller must scan the
    /// rooms one by one.
    /// </summary>
    /// <param name="page">Collects the results.</param>
    /// <param name="before">The journal position below which it searches.</param>
    /// <param name="cursorOf">Returns the cursor that continues below a journal position.</param>
    private async Task<MessagePage?> SearchWithIndexAsync(
        PageCollector page,
        long before,
        Func<long, Task<long>> cursorOf
    )
    {
        const int MaxAttempts = 5;
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var indexed = await _tables.ReadEndAsync(_reader).ConfigureAwait(false);
            before = Math.Min(Math.Min(before, page.Reached), await _rows.HeadAsync().ConfigureAwait(false) + 1);

            // First read the events that are newer than the index directly from the journal.
            var lowest = Math.Max(indexed + 1, before - Sizes.BacklogMax);
            var reachesIndex = lowest == indexed + 1;
            if (!reachesIndex && (page.IsSingleRoom || !ExpectsIndex))
                return null;
            for (; before > lowest && page.WantsMore; before = Math.Max(lowest, before - Sizes.Small))
                await CheckAsync(page, $"ordering < {before} AND ordering >= {Math.Max(lowest, before - Sizes.Small)}")
                    .ConfigureAwait(false);
            if (!reachesIndex)
                return page.WantsMore ? page.Page with { Before = lowest } : page.Page;
            try
            {
                var next = await SearchSegmentsAsync(page, before, indexed).ConfigureAwait(false);
                return next > 0 ? page.Page with { Before = await cursorOf(next).ConfigureAwait(false) } : page.Page;
            }
            catch (IndexChangedException)
            {
                before = Math.Min(before, indexed + 1);
            }
        }

        throw new CallFailedException(CallFailure.Busy, "The search index is being rebuilt. Try again.");
    }

    /// <summary>Checks the candidates that the segments list, the newest first, until the page is complete.</summary>
    /// <returns>
    /// The position below which the search goes on, if it has ended at <see cref="IndexSizes.SegmentsMax"/>; otherwise 0.
    /// </returns>
    private async Task<long> SearchSegmentsAsync(PageCollector page, long before, long indexed)
    {
        var lookup = new IndexLookup(
            _tables,
            _reader,
            SearchKeys.Of(page.Query),
            [.. page.Readable.Keys.Select(SearchKeys.OfRoom)]
        );

        // Both batch sizes start small and grow. A common word fills the page from the first few candidates, while a
        // rare word needs all segments.
        var candidatesPerBatch = 32;
        for (int done = 0, count = 1; page.WantsMore; count = Math.Min(4 * count, MaxSegmentsPerBatch))
        {
            if (done == Sizes.SegmentsMax)
                return before;
            var segments = await _tables
                .ReadSegmentsBelowAsync(_reader, before, page.Query, Math.Min(count, Sizes.SegmentsMax - done))
                .ConfigureAwait(false);

            // There are also none if the index has just been deleted.
            if (segments.Count == 0)
                return await _tables.ReadEndAsync(_reader).ConfigureAwait(false) < indexed
                    ? throw new IndexChangedException()
                    : 0;
            var candidates = await lookup.FindCandidatesAsync(segments).ConfigureAwait(false);
            candidates.RemoveAll(position => position >= before);
            for (var at = 0; at < candidates.Count && page.WantsMore; at += candidatesPerBatch)
            {
                candidatesPerBatch = Math.Min(2 * candidatesPerBatch, MaxCandidatesPerBatch);
                await CheckAsync(
                        page,
                        $"ordering IN ({string.Join(',', candidates.Skip(at).Take(candidatesPerBatch))})"
                    )
                    .ConfigureAwait(false);
            }

            done += segments.Count;
            before = segments[^1].After + 1;
        }

        return 0;
    }

    /// <summary>
    /// Passes the messages at some positions to the page. The <c>|| ''</c> in the SQL keeps the database from choosing
    /// the index on <c>persistence_id</c>, through which it would read whole rooms.
    /// </summary>
    private Task<bool> CheckAsync(PageCollector page, string positions) =>
        _rows.VisitAsync(
            $"""
            {positions} AND {_store.Sql.Among("(persistence_id || '')", "rooms")} AND created >= @oldest
            ORDER BY ordering DESC
            """,
            [("rooms", _store.Sql.List(page.Readable.Keys)), ("oldest", _journal.OldestTicks())],
            page.Take
        );
}
