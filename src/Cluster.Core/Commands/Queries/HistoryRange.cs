using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Events of a room, the oldest first.</summary>
/// <param name="Items">The events.</param>
/// <param name="Next">Where the next page in the same direction continues; 0 if this is the last.</param>
/// <param name="Head">The room's newest event.</param>
internal sealed record HistorySlice(IReadOnlyList<RoomItem> Items, long Next, long Head)
{
    /// <summary>The first item, if earlier ones were asked for that have expired or that the user may not read; else 0.</summary>
    public long Begins { get; init; }
}

/// <summary>Which events a page of history has, of those that a user may read.</summary>
/// <param name="Access">What the user may read.</param>
/// <param name="From">The page lies after this sequence number, or with <paramref name="IsBackwards"/> before it.</param>
/// <param name="IsBackwards">The direction.</param>
/// <param name="Limit">The size of the page.</param>
internal readonly record struct HistoryRange(RoomAccess Access, long From, bool IsBackwards, int Limit)
{
    /// <summary>Read <see cref="Count"/> events after this one.</summary>
    public long After => Access.Clamp(AskedAfter);

    /// <summary>No later event belongs to the page.</summary>
    public long Last => IsBackwards ? Math.Min(From - 1, Access.Head) : Access.Head;

    public int Count => (int)Math.Clamp(Last - After, 0, Limit);

    public bool IsEmpty => Count == 0;

    private long AskedAfter => IsBackwards ? Math.Max(0, Last - Limit) : From;

    /// <summary>Reads a page that has only messages. It reaches as far as it must to be full.</summary>
    public async Task<Result<HistorySlice>> MessagesAsync(IRoomStore store, string room)
    {
        var after = Access.Clamp(IsBackwards ? 0 : From);
        if (await store.MessagesAsync(room, after, Last, Limit, IsBackwards).ConfigureAwait(false) is not { } items)
            return Rejections.DatabaseUnavailable();
        return Result.Of(
            new HistorySlice(items, items.Count < Limit ? 0 : items[IsBackwards ? 0 : ^1].Seq, Access.Head)
        );
    }

    /// <summary>The page among the events that were read. Those may be newer than the access, and the user removed since.</summary>
    public HistorySlice SliceOf(IEnumerable<RoomItem> read)
    {
        List<RoomItem> items = [];
        foreach (var item in read)
        {
            if (item.Seq <= Last && Access.Covers(item.Seq))
                items.Add(Access.Shown(item));
        }

        if (items.Count == 0)
            return new HistorySlice(items, Next: 0, Access.Head);
        var first = items[0].Seq;
        var next = IsBackwards
            ? (first == After + 1 && first > Access.From ? first : 0)
            : (items[^1].Seq < Last ? items[^1].Seq : 0);
        return new HistorySlice(items, next, Access.Head) { Begins = first > AskedAfter + 1 ? first : 0 };
    }
}
