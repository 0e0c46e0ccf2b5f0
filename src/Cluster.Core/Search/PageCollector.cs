using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>Checks messages, the newest first, until a page is full or the search has read enough. Not thread-safe.</summary>
/// <param name="query">What is looked for.</param>
/// <param name="readable">By the id of each room's journal, the first sequence number that may be read.</param>
/// <param name="limit">The size of the page.</param>
/// <param name="readsMax">The most messages that are checked.</param>
internal sealed class PageCollector(MessageQuery query, Dictionary<string, long> readable, int limit, int readsMax)
{
    private readonly List<SearchHit> _found = [];
    private MessageRow _last;
    private int _reads;

    public MessageQuery Query => query;

    public IReadOnlyDictionary<string, long> Readable => readable;

    /// <summary>Cursors are sequence numbers in one room, and otherwise positions of the journal.</summary>
    public bool IsOfOneRoom { get; init; }

    public bool WantsMore => _found.Count < limit && _reads < readsMax;

    /// <summary>The position below which nothing was checked yet.</summary>
    public long Reached => _reads > 0 ? _last.Position : long.MaxValue;

    public MessagePage Page => new(_found, WantsMore || (IsOfOneRoom && _last.Seq <= readable[_last.Id]) ? 0 : Cursor);

    private long Cursor => IsOfOneRoom ? _last.Seq : _last.Position;

    /// <summary>Returns <see cref="WantsMore"/>.</summary>
    public bool Take(MessageRow row)
    {
        _reads++;
        _last = row;
        if (row.Seq >= readable[row.Id] && row.Stored?.ToItem(row.Seq) is { } item && query.Matches(item))
            _found.Add(new SearchHit(RoomJournal.RoomOf(row.Id), item, Cursor));
        return WantsMore;
    }
}
