namespace ActorCluster.Client;

/// <summary>
/// The client's subscription to one room. It tracks the last delivered item, buffers the items that arrive after a gap,
/// and returns items in order. It sends nothing; <see cref="RoomStreams"/> requests the missing items.
/// </summary>
internal sealed class RoomSubscription(string name, int bufferedMax)
{
    private readonly PriorityQueue<RoomItem, long> _buffered = new();
    private (long Seq, long AtUnixMs) _lastKnownItemTime;
    private SeenPosition? _rejoined;

    public string Name { get; } = name;

    /// <summary>The text so far of each message that is being streamed, by sequence number.</summary>
    public Dictionary<long, string> Drafts { get; } = [];

    /// <summary>
    /// The sequence number of the last delivered item, or of the position at which the subscription started.
    /// </summary>
    public long Cursor { get; private set; }

    /// <summary>
    /// The time of the item at the cursor in Unix milliseconds; 0 if it is unknown. The client sends it when it
    /// reconnects. The server can then detect that its database has lost that item, even if the sequence number has
    /// been reused.
    /// </summary>
    public long CursorAt => _lastKnownItemTime.Seq == Cursor ? _lastKnownItemTime.AtUnixMs : 0;

    /// <summary>
    /// What identifies the room that the user is in. After a join, the cursor may still be in the previous room of that
    /// name.
    /// </summary>
    public SeenPosition Seen => _rejoined?.Seq >= Cursor ? _rejoined : new(Cursor, CursorAt);

    /// <summary>The highest sequence number received, whether or not it was delivered.</summary>
    public long Head { get; private set; }

    /// <summary>Whether items are delivered. False until the reply to the join has provided the cursor.</summary>
    public bool IsActive { get; private set; }

    /// <summary>The pending history request that fills the gap, or null.</summary>
    public PendingCommand? PendingFill { get; set; }

    /// <summary>Whether the last history reply was outdated, and a timer will repeat the request.</summary>
    public bool IsFillBackingOff { get; set; }

    /// <summary>The number of consecutive outdated history replies, which determines the backoff.</summary>
    public int FillRetries { get; set; }

    public bool HasGap => IsActive && Head > Cursor;

    /// <summary>Starts delivering after <paramref name="seq"/>. An active subscription keeps its cursor.</summary>
    /// <param name="seq">The position in the reply to the join.</param>
    /// <param name="atUnixMs">The time of its item; 0 if the reply has none.</param>
    public void Activate(long seq, long atUnixMs = 0)
    {
        _rejoined = IsActive ? new(seq, atUnixMs) : null;
        if (!IsActive)
            Cursor = Math.Max(Cursor, seq);
        IsActive = true;
        RecordItemTime(seq, atUnixMs);
    }

    /// <summary>Moves the cursor forward over items that the server omits.</summary>
    public void Skip(long after)
    {
        Cursor = after;
        Head = Math.Max(Head, after);
    }

    /// <summary>
    /// Moves the cursor back, because the items delivered after this sequence number are no longer in the room's
    /// history.
    /// </summary>
    public void Rewind(long after)
    {
        Cursor = after;
        _lastKnownItemTime = default;
        _rejoined = null;
        Interrupt();
    }

    /// <summary>
    /// Records the time of the item at the cursor, if it is among these items that the application has received from
    /// the stream or a history page.
    /// </summary>
    public void RecordCursorTimeFrom(IReadOnlyList<RoomItem> items)
    {
        for (var i = items.Count - 1; i >= 0 && items[i].Seq >= Cursor; i--)
            if (items[i].Seq == Cursor)
                _lastKnownItemTime = (Cursor, items[i].At.ToUnixTimeMilliseconds());
    }

    /// <summary>
    /// Records an item's time, if that item is at the cursor. The server reports this time without the item itself when
    /// it starts, skips or rewinds the stream.
    /// </summary>
    public void RecordItemTime(long seq, long atUnixMs)
    {
        if (seq == Cursor && atUnixMs > 0)
            _lastKnownItemTime = (seq, atUnixMs);
    }

    /// <summary>
    /// Stops delivering after the user has left, but keeps the cursor for a join that is already pending.
    /// </summary>
    public void Suspend() => IsActive = false;

    /// <summary>
    /// Discards the buffered items and the gap state when the connection ends. The server resends everything after the
    /// cursor.
    /// </summary>
    public void Interrupt()
    {
        _buffered.Clear();
        Head = Cursor;
        PendingFill = null;
        IsFillBackingOff = false;
        FillRetries = 0;
    }

    /// <summary>Accepts items from the stream, and returns those that can be delivered now.</summary>
    public IReadOnlyList<RoomItem> Accept(IReadOnlyList<RoomItem> items)
    {
        if (items.Count == 0)
            return [];
        Head = Math.Max(Head, items[^1].Seq);
        if (!IsActive)
            return [];
        if (_buffered.Count == 0 && ContinuesTheStream(items))
        {
            Cursor = items[^1].Seq;
            return items; // The common case, which copies nothing.
        }
        var ready = new List<RoomItem>();
        foreach (var item in items)
            if (!TryAppend(item, ready) && item.Seq > Cursor && _buffered.Count < bufferedMax)
                _buffered.Enqueue(item, item.Seq);
        ReleaseBuffered(ready);
        return ready;
    }

    /// <summary>
    /// Accepts the reply to a gap-filling history request. If the reply is current, which means that
    /// <paramref name="head"/> is not below <see cref="Head"/>, the items that it omits no longer exist on the server
    /// and are skipped.
    /// </summary>
    /// <returns>The items to deliver, or null if the reply is outdated and the request must be repeated.</returns>
    public IReadOnlyList<RoomItem>? AcceptHistory(IReadOnlyList<RoomItem> items, long head)
    {
        var ready = new List<RoomItem>();
        foreach (var item in items)
        {
            if (TryAppend(item, ready) || item.Seq <= Cursor)
                continue;
            if (head < Head)
                return null;
            Cursor = item.Seq;
            ready.Add(item);
        }
        if (items.Count == 0 && HasGap)
        {
            if (head < Head)
                return null;
            Cursor = _buffered.TryPeek(out var first, out _) ? Math.Max(Cursor, first.From - 1) : Head;
        }
        ReleaseBuffered(ready);
        return ready;
    }

    private bool ContinuesTheStream(IReadOnlyList<RoomItem> items)
    {
        var last = Cursor;
        foreach (var item in items)
        {
            if (item.From != last + 1)
                return false;
            last = item.Seq;
        }
        return true;
    }

    private bool TryAppend(RoomItem item, List<RoomItem> ready)
    {
        if (item.Seq <= Cursor || item.From > Cursor + 1)
            return false;
        // A digest covers a range of sequence numbers, of which the first may already have been delivered.
        ready.Add(item with { From = Cursor + 1 });
        Cursor = item.Seq;
        return true;
    }

    /// <summary>Moves the buffered items that now follow the cursor to <paramref name="ready"/>.</summary>
    private void ReleaseBuffered(List<RoomItem> ready)
    {
        while (_buffered.TryPeek(out var item, out _) && item.From <= Cursor + 1)
        {
            _buffered.Dequeue();
            TryAppend(item, ready);
        }
    }
}
