namespace ActorCluster.Client;

/// <summary>
/// A session's subscriptions to rooms. It fills gaps in their streams with history requests. Those requests are dropped
/// with their connection, because the next <c>hello</c> requests the same items.
/// </summary>
internal sealed class RoomStreams(CommandWindow commands, int heldItemsMax)
{
    private readonly SortedDictionary<string, FollowedRoom> _rooms = new(StringComparer.Ordinal);

    /// <summary>The active subscriptions, which the <c>hello</c> frame resumes.</summary>
    public IEnumerable<FollowedRoom> Followed => _rooms.Values.Where(r => r.Following);

    public void Interrupt()
    {
        foreach (var room in _rooms.Values)
            room.Interrupt();
    }

    /// <summary>
    /// Drops the inactive subscriptions after the server has issued a new client id. A join with an unknown outcome
    /// subscribes to nothing. A room with an unconfirmed leave stays subscribed until the server ends its stream.
    /// </summary>
    public void StartAnew()
    {
        foreach (var name in _rooms.Where(r => !r.Value.Following).Select(r => r.Key).ToList())
            _rooms.Remove(name);
    }

    /// <summary>
    /// Starts a room's stream after <paramref name="after"/>, when a create or join command has succeeded.
    /// </summary>
    public void Opened(string name, long after)
    {
        var room = GetOrAdd(name);
        room.Follow(after);
        FillGap(room);
    }

    /// <summary>
    /// Drops a room whose create or join was rejected, unless it is active or another join is pending.
    /// </summary>
    public void NotOpened(string name)
    {
        if (_rooms.TryGetValue(name, out var room) && !room.Following && !commands.IsOpening(name))
            _rooms.Remove(name);
    }

    public void Left(string name)
    {
        // A join that was sent after the leave may already have run before a fail-over. Its items were delivered, so
        // the cursor must be kept.
        if (!commands.IsOpening(name))
            _rooms.Remove(name);
        else if (_rooms.TryGetValue(name, out var room))
            room.Suspend();
    }

    public void Ended(string name, string code, string message, List<ClientEffect> effects)
    {
        if (!_rooms.Remove(name, out var room) || !room.Following)
            return;
        // If a leave is pending, its reply informs the caller instead.
        if (!commands.IsLeaving(name))
            effects.Add(new ClientEffect.EndRoom(new RoomEnded(name, code, message)));
    }

    public void Items(string name, IReadOnlyList<RoomItem> items, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room))
        {
            if (!commands.IsOpening(name))
                return; // These are late items of a room that the user has left.

            // Remember the head, so that items that precede the join's reply are fetched after that reply.
            room = GetOrAdd(name);
        }
        Deliver(room, room.Take(items), effects);
        FillGap(room);
    }

    /// <summary>
    /// Appends to or replaces the text of a streamed message. An append is ignored if the earlier text is unknown.
    /// </summary>
    public void Grow(ServerFrame frame, List<ClientEffect> effects)
    {
        if (!_rooms.ContainsKey(frame.Room) && !commands.IsOpening(frame.Room))
            return;
        var drafts = GetOrAdd(frame.Room).Drafts;
        var textSoFar = frame.Replaces ? "" : drafts.GetValueOrDefault(frame.Of);
        if (textSoFar is null)
            return;
        var text = textSoFar + frame.Text;
        drafts[frame.Of] = text;
        effects.Add(new ClientEffect.Grow(new MessageGrowth(frame.Room, frame.Of, text)));
    }

    public void Skip(string name, long after, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room) || !room.Following || after <= room.Cursor)
            return;
        room.Skip(after);
        effects.Add(new ClientEffect.Skip(new RoomSkipped(name, after)));
    }

    public void Rewind(string name, long after, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room) || !room.Following || after >= room.Cursor)
            return;
        room.Rewind(after);
        effects.Add(new ClientEffect.Rewind(new RoomRewound(name, after)));
    }

    public void Told(string name, long seq, long atUnixMs) => _rooms.GetValueOrDefault(name)?.Told(seq, atUnixMs);

    /// <summary>
    /// Records the time of the item at the cursor, if it is on a history page that the application has read.
    /// </summary>
    public void Saw(string name, HistoryPage page) => _rooms.GetValueOrDefault(name)?.Saw(page.Items);

    /// <summary>Handles the reply to a gap-filling history request.</summary>
    public void Filled(PendingCommand fill, IReadOnlyList<RoomItem> items, long head, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(fill.Room, out var room) || room.Fill != fill)
            return;
        room.Fill = null;
        var ready = room.TakeHistory(items, head);
        if (ready is null)
        {
            room.FillWaiting = true; // The reply is older than the stream, so the request is repeated.
            commands.SetTimer(RetryPause.After(++room.FillRefusals, -1), room, effects);
            return;
        }
        room.FillRefusals = 0;
        Deliver(room, ready, effects);
        FillGap(room);
    }

    /// <summary>
    /// Ends a room's stream because the server rejected the gap fill, usually because the user is no longer a member.
    /// </summary>
    public void NotFilled(PendingCommand fill, string code, string message, List<ClientEffect> effects)
    {
        if (_rooms.TryGetValue(fill.Room, out var room) && room.Fill == fill)
            Ended(fill.Room, code, message, effects);
    }

    public void FillAgain(FollowedRoom room)
    {
        if (!_rooms.TryGetValue(room.Name, out var known) || known != room)
            return;
        room.FillWaiting = false;
        FillGap(room);
    }

    private void FillGap(FollowedRoom room)
    {
        if (room.HasGap && room.Fill is null && !room.FillWaiting)
            room.Fill = commands.Fill(room.Name, room.Cursor);
    }

    private static void Deliver(FollowedRoom room, IReadOnlyList<RoomItem> items, List<ClientEffect> effects)
    {
        room.Saw(items);
        for (var i = 0; room.Drafts.Count > 0 && i < items.Count; i++)
        {
            if (items[i].Kind is RoomItemKind.Edited or RoomItemKind.Deleted)
                room.Drafts.Remove(items[i].Of);
        }

        if (items.Count > 0)
            effects.Add(new ClientEffect.Deliver(new RoomItems(room.Name, items)));
    }

    private FollowedRoom GetOrAdd(string name)
    {
        if (!_rooms.TryGetValue(name, out var room))
            _rooms.Add(name, room = new FollowedRoom(name, heldItemsMax));
        return room;
    }
}
