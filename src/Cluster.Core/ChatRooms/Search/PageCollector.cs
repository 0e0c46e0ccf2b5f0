using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>
/// Collects one page of search results. It checks messages, the newest first, until the page is full or the read limit
/// is reached. Not thread-safe.
/// </summary>
/// <param name="query">The search criteria.</param>
/// <param name="readable">The first sequence number that the user may read, by the persistence id of each room.</param>
/// <param name="limit">The size of the page.</param>
/// <param name="maxReads">The most messages to check.</param>
internal sealed class PageCollector(MessageQuery query, Dictionary<string, long> readable, int limit, int maxReads)
{
    private readonly List<SearchHit> _found = [];
    private MessageRow _last;
    private int _reads;

    public MessageQuery Query => query;

    public IReadOnlyDictionary<string, long> Readable => readable;

    /// <summary>
    /// Whether one room is searched. Cursors are then sequence numbers, and otherwise journal positions.
    /// </summary>
    public bool IsSingleRoom { get; init; }

    public bool WantsMore => _found.Count < limit && _reads < maxReads;

    /// <summary>
    /// The journal position of the last checked message, or <see cref="long.MaxValue"/> if there is none. The search
    /// continues below it.
    /// </summary>
    public long Reached => _reads > 0 ? _last.Position : long.MaxValue;

    public MessagePage Page => new(_found, IsLastPage ? 0 : Cursor);

    /// <summary>
    /// Whether the messages ran out before the page was complete, or the first readable message of a single room has
    /// been reached.
    /// </summary>
    private bool IsLastPage => WantsMore || (IsSingleRoom && _last.Seq <= readable[_last.Id]);

    private long Cursor => IsSingleRoom ? _last.Seq : _last.Position;

    /// <summary>Checks one message, and adds it to the page if it matches. Returns <see cref="WantsMore"/>.</summary>
    public bool Take(MessageRow row)
    {
        _reads++;
        _last = row;
        if (row.Seq >= readable[row.Id] && row.Stored?.ToItem(row.Seq) is { } item && query.Matches(item))
            _found.Add(new SearchHit(RoomJournal.RoomOf(row.Id), item, Cursor));
        return WantsMore;
    }
}
