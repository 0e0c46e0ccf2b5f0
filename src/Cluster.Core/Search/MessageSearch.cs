using ActorCluster.Entities;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>Reads the newest messages from the journal, and for older ones those that the index names.</summary>
/// <remarks>Every result is checked against the message as it reads now, so an outdated index never shows what it should not.</remarks>
internal sealed class MessageSearch : IMessageSearch
{
    private const int SegmentsAtOnce = 64;
    private const int CandidatesAtOnce = 512;
    private const int ConnectionsMax = 2;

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
        _reader = new StoreReader(_store, ConnectionsMax);
        _tables = new IndexTables(_store);
        _rows = new MessageRows(_store, _reader);
        _scan = new RoomScan(_rows, journal);
    }

    public IndexSizes Sizes { get; set; } = new();

    /// <summary>The index is on, so a search of all rooms reads what it still lacks from the journal, however many pages that takes.</summary>
    public bool ExpectsIndex { get; set; }

    public Task<MessagePage> InRoomsOfAsync(
        string user,
        MessageQuery query,
        long before,
        int limit,
        RoomFilter? allowed = null
    ) =>
        HostException.OfStoreAsync(async () =>
        {
            var readable = await _journal.Lists.ReadableAsync(user, allowed).ConfigureAwait(false);
            if (readable.Count == 0)
                return new MessagePage([]);
            if (before == 0)
                before = long.MaxValue;
            return await ByIndexAsync(new PageCollector(query, readable, limit, Sizes.ReadsMax), before)
                .ConfigureAwait(false)
                ?? await _scan.InRoomsOfAsync(user, readable, query, before, limit).ConfigureAwait(false);
        });

    public Task<MessagePage> InRoomAsync(string room, MessageQuery query, long before, long from, int limit) =>
        HostException.OfStoreAsync(async () =>
        {
            var id = RoomJournal.IdOf(room);
            from = Math.Max(from, query.ReplyTo);
            // The position of the last event that may be read, and not of the next: the user may have been removed since.
            if (
                before - from > Sizes.Small
                && await _rows.PositionAsync(id, before - 1).ConfigureAwait(false) is > 0 and var last
            )
            {
                var page = new PageCollector(query, new() { [id] = from }, limit, Sizes.ReadsMax)
                {
                    IsOfOneRoom = true,
                };
                if (await ByIndexAsync(page, last + 1).ConfigureAwait(false) is { } found)
                    return found with { Found = [.. found.Found.Where(hit => hit.Item.Seq < before)] };
            }

            return await _scan.InRoomAsync(room, query, before, from, limit, Sizes.ReadsMax).ConfigureAwait(false);
        });

    /// <summary>Null if too much of the journal is not indexed, and the rooms are to be read one by one.</summary>
    private async Task<MessagePage?> ByIndexAsync(PageCollector page, long before)
    {
        const int AttemptsMax = 5;
        for (var attempt = 0; attempt < AttemptsMax; attempt++)
        {
            var segments = await _tables.LiveAsync(_reader).ConfigureAwait(false);
            var indexed = segments.LastOrDefault()?.Last ?? 0;
            before = Math.Min(Math.Min(before, page.Reached), await _rows.HeadAsync().ConfigureAwait(false) + 1);
            var lowest = Math.Max(indexed + 1, before - Sizes.BacklogMax);
            var reachesIndex = lowest == indexed + 1;
            if (!reachesIndex && (page.IsOfOneRoom || !ExpectsIndex))
                return null;
            for (; before > lowest && page.WantsMore; before = Math.Max(lowest, before - Sizes.Small))
                await CheckAsync(page, $"ordering < {before} AND ordering >= {Math.Max(lowest, before - Sizes.Small)}")
                    .ConfigureAwait(false);
            if (!reachesIndex)
                return page.WantsMore ? page.Page with { Before = lowest } : page.Page;
            try
            {
                await InSegmentsAsync(page, segments, before).ConfigureAwait(false);
                return page.Page;
            }
            catch (IndexChangedException)
            {
                before = Math.Min(before, indexed + 1);
            }
        }

        throw new HostException(HostFailure.Busy, "The search index is being rebuilt. Ask again.");
    }

    private async Task InSegmentsAsync(PageCollector page, List<Segment> all, long before)
    {
        var query = page.Query;
        var segments = all.FindAll(segment =>
            segment.After + 1 < before && segment.Newest >= query.Since && segment.Oldest < query.Until
        );
        segments.Reverse();
        var lookup = new IndexLookup(
            _tables,
            _reader,
            SearchKeys.Of(query),
            [.. page.Readable.Keys.Select(SearchKeys.OfRoom)]
        );

        // Both grow, because a common word fills the page from the first few candidates, and a rare one needs all segments.
        var checkedAtOnce = 32;
        for (
            int done = 0, count = 1;
            done < segments.Count && page.WantsMore;
            done += count, count = Math.Min(4 * count, SegmentsAtOnce)
        )
        {
            var candidates = await lookup
                .CandidatesAsync(segments[done..Math.Min(segments.Count, done + count)])
                .ConfigureAwait(false);
            candidates.RemoveAll(position => position >= before);
            for (var at = 0; at < candidates.Count && page.WantsMore; at += checkedAtOnce)
            {
                checkedAtOnce = Math.Min(2 * checkedAtOnce, CandidatesAtOnce);
                await CheckAsync(page, $"ordering IN ({string.Join(',', candidates.Skip(at).Take(checkedAtOnce))})")
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>The concatenation keeps the database from reading whole rooms by their index.</summary>
    private Task<bool> CheckAsync(PageCollector page, string positions) =>
        _rows.VisitAsync(
            $"{positions} AND {_store.Sql.Among("(persistence_id || '')", "rooms")} AND created >= @oldest ORDER BY ordering DESC",
            [("rooms", _store.Sql.List(page.Readable.Keys)), ("oldest", _journal.OldestTicks())],
            page.Take
        );
}
