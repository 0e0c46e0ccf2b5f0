using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>A page of a room's events, the oldest first.</summary>
/// <param name="Items">The events.</param>
/// <param name="Next">Where the next page in the same direction continues; 0 if this is the last.</param>
/// <param name="Head">The sequence number of the room's newest event.</param>
internal sealed record HistorySlice(IReadOnlyList<RoomItem> Items, long Next, long Head)
{
    /// <summary>
    /// Marks where the readable history begins. If the requested range starts with events that have expired or that the
    /// user may not read, this is the sequence number of the first item; otherwise it is 0.
    /// </summary>
    public long Begins { get; init; }
}

/// <summary>Computes which events belong to a page of history, limited to those that a user may read.</summary>
/// <param name="Access">What the user may read.</param>
/// <param name="From">
/// The page lies after this sequence number, or with <paramref name="IsBackwards"/> before it.
/// </param>
/// <param name="IsBackwards">Whether the caller pages towards older events.</param>
/// <param name="Limit">The size of the page.</param>
internal readonly record struct HistoryRange(RoomAccess Access, long From, bool IsBackwards, int Limit)
{
    /// <summary>The sequence number after which to read <see cref="Count"/> events.</summary>
    public long After => Access.Clamp(RequestedAfter);

    /// <summary>The highest sequence number that may belong to the page.</summary>
    public long Last => IsBackwards ? Math.Min(From - 1, Access.Head) : Access.Head;

    public int Count => (int)Math.Clamp(Last - After, 0, Limit);

    public bool IsEmpty => Count == 0;

    private long RequestedAfter => IsBackwards ? Math.Max(0, Last - Limit) : From;

    /// <summary>
    /// Reads a page that has only messages. It skips as many other events as it takes to fill the page.
    /// </summary>
    public async Task<Result<HistorySlice>> MessagesAsync(IRoomStore store, string room)
    {
        var after = Access.Clamp(IsBackwards ? 0 : From);
        if (await store.MessagesAsync(room, after, Last, Limit, IsBackwards).ConfigureAwait(false) is not { } items)
            return Rejections.DatabaseUnavailable();
        var next = items.Count < Limit ? 0 : items[IsBackwards ? 0 : ^1].Seq;
        return Result.Of(new HistorySlice(items, next, Access.Head));
    }

    /// <summary>
    /// Selects the page from the events that were read. Events newer than the access check are dropped, because the
    /// user may have been removed since.
    /// </summary>
    public HistorySlice SliceOf(IEnumerable<RoomItem> read)
    {
        List<RoomItem> items = [];
        foreach (var item in read)
        {
            if (item.Seq <= Last && Access.Covers(item.Seq))
                items.Add(Access.Redact(item));
        }

        if (items.Count == 0)
            return new HistorySlice(items, Next: 0, Access.Head);
        var first = items[0].Seq;
        var last = items[^1].Seq;

        // There is no older page if this one starts later than the read did, because the events before it have then
        // expired. Nor is there one if this page starts with the first event that the user may read.
        var hasOlder = first == After + 1 && first > Access.From;
        var next = 0L;
        if (IsBackwards && hasOlder)
            next = first;
        else if (!IsBackwards && last < Last)
            next = last;
        return new HistorySlice(items, next, Access.Head) { Begins = first > RequestedAfter + 1 ? first : 0 };
    }
}
