namespace ActorCluster.Client;

/// <summary>
/// A session's subscriptions to rooms. It fills gaps in their streams with history requests. Those requests are dropped
/// with their connection, because the <c>hello</c> frame of the next connection requests all items after each room's
/// cursor, which is the last delivered sequence number.
/// </summary>
internal sealed class RoomStreams(CommandWindow commands, int heldItemsMax)
{
    private readonly SortedDictionary<string, RoomSubscription> _rooms = new(StringComparer.Ordinal);

    /// <summary>The active subscriptions, which the <c>hello</c> frame resumes.</summary>
    public IEnumerable<RoomSubscription> Active => _rooms.Values.Where(r => r.IsActive);

    /// <summary>Returns null unless the room is streamed, and no join may lead into its successor.</summary>
    public SeenPosition? SeenIn(string room) =>
        _rooms.GetValueOrDefault(room) is { IsActive: true } stream && !commands.IsOpening(room) ? stream.Seen : null;

    /// <summary>
    /// Adds the room's cursor to a command, if it fits. The server can then tell whether a rollback has given the
    /// target's sequence number to another item, and whether the room's name has passed to another room.
    /// </summary>
    public void AddCursorTo(PendingCommand command, int bodyBytesMax)
    {
        var body = command.Body;
        if (command.HasTarget && _rooms.GetValueOrDefault(command.Room) is { CursorAt: > 0 } room)
            body = ClientFrames.WithCursor(body, new() { AsOf = new(room.Cursor, room.CursorAt) });
        if (command.MustSpareSuccessor && SeenIn(command.Room) is { } seen)
            body = ClientFrames.WithCursor(body, new() { SeenSeq = seen.SeqInRoom, SeenAt = seen.At });
        if (body.Length <= bodyBytesMax)
            command.Body = body;
    }

    /// <summary>Discards each room's buffered items and pending gap fill when the connection ends.</summary>
    public void Interrupt()
    {
        foreach (var room in _rooms.Values)
            room.Interrupt();
    }

    /// <summary>
    /// Drops the inactive subscriptions after the server has issued a new client id, because the <c>join</c> commands
    /// that would activate them will get no reply. If a <c>leave</c> command got no reply, its room stays subscribed.
    /// Should that command have taken effect, the server ends the room's stream.
    /// </summary>
    public void ResetForNewClientId()
    {
        foreach (var name in _rooms.Where(r => !r.Value.IsActive).Select(r => r.Key).ToList())
            _rooms.Remove(name);
    }

    /// <summary>
    /// Starts a room's stream after <paramref name="after"/>, when a create or join command has succeeded.
    /// </summary>
    public void OnJoined(string name, long after, long atUnixMs)
    {
        var room = GetOrAdd(name);
        room.Activate(after, atUnixMs);
        FillGap(room);
    }

    /// <summary>
    /// Drops a room whose create or join was rejected, unless it is active or another join is pending.
    /// </summary>
    public void OnJoinRejected(string name)
    {
        if (_rooms.TryGetValue(name, out var room) && !room.IsActive && !commands.IsOpening(name))
            _rooms.Remove(name);
    }

    public void OnLeft(string name)
    {
        // The application may already have sent another join for this room. That join may have taken effect before a
        // fail-over, and the items after it may have been delivered. So keep the cursor while a join is pending, to
        // avoid delivering those items twice.
        if (!commands.IsOpening(name))
            _rooms.Remove(name);
        else if (_rooms.TryGetValue(name, out var room))
            room.Suspend();
    }

    public void OnEnded(string name, string code, string message, List<ClientEffect> effects)
    {
        if (!_rooms.Remove(name, out var room) || !room.IsActive)
            return;
        // If a leave is pending, its reply informs the caller instead.
        if (!commands.IsLeaving(name))
            effects.Add(new ClientEffect.EndRoom(new RoomEnded(name, code, message)));
    }

    public void OnItems(string name, IReadOnlyList<RoomItem> items, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room))
        {
            if (!commands.IsOpening(name))
                return; // These are late items of a room that the user has left.

            // These items have overtaken the reply to the join. The inactive subscription records only their highest
            // sequence number, and they are fetched again after the reply.
            room = GetOrAdd(name);
        }
        Deliver(room, room.Accept(items), effects);
        FillGap(room);
    }

    /// <summary>
    /// Appends to or replaces the text of a streamed message. An append is ignored if the earlier text is unknown.
    /// </summary>
    public void OnMessageGrew(ServerFrame frame, List<ClientEffect> effects)
    {
        if (!_rooms.ContainsKey(frame.Room) && !commands.IsOpening(frame.Room))
            return;
        var drafts = GetOrAdd(frame.Room).Drafts;
        var textSoFar = frame.Replaces ? "" : drafts.GetValueOrDefault(frame.TargetSeq);
        if (textSoFar is null)
            return;
        var text = textSoFar + frame.Text;
        drafts[frame.TargetSeq] = text;
        effects.Add(new ClientEffect.MessageGrew(new MessageGrowth(frame.Room, frame.TargetSeq, text)));
    }

    public void Skip(string name, long after, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room) || !room.IsActive || after <= room.Cursor)
            return;
        room.Skip(after);
        effects.Add(new ClientEffect.Skip(new RoomSkipped(name, after)));
    }

    public void Rewind(string name, long after, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room) || !room.IsActive || after >= room.Cursor)
            return;
        room.Rewind(after);
        effects.Add(new ClientEffect.Rewind(new RoomRewound(name, after)));
    }

    /// <inheritdoc cref="RoomSubscription.RecordItemTime" />
    public void RecordItemTime(string name, long seq, long atUnixMs) =>
        _rooms.GetValueOrDefault(name)?.RecordItemTime(seq, atUnixMs);

    /// <summary>
    /// Records the time of the item at the cursor, if it is on a history page that the application has read.
    /// </summary>
    public void RecordCursorTimeFrom(string name, HistoryPage page) =>
        _rooms.GetValueOrDefault(name)?.RecordCursorTimeFrom(page.Items);

    /// <summary>Handles the reply to a gap-filling history request.</summary>
    public void OnFillReply(PendingCommand fill, IReadOnlyList<RoomItem> items, long head, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(fill.Room, out var room) || room.PendingFill != fill)
            return;
        room.PendingFill = null;
        var ready = room.AcceptHistory(items, head);
        if (ready is null)
        {
            // The reply is outdated: the newest sequence number that it knows is below that of an item that has already
            // arrived. The request is repeated after a backoff.
            room.IsFillBackingOff = true;
            commands.SetTimer(RetryPause.After(++room.FillRetries, -1), room, effects);
            return;
        }
        room.FillRetries = 0;
        Deliver(room, ready, effects);
        FillGap(room);
    }

    /// <summary>
    /// Ends a room's stream because the server rejected the gap fill, usually because the user is no longer a member.
    /// </summary>
    public void OnFillRejected(PendingCommand fill, string code, string message, List<ClientEffect> effects)
    {
        if (_rooms.TryGetValue(fill.Room, out var room) && room.PendingFill == fill)
            OnEnded(fill.Room, code, message, effects);
    }

    public void RetryFill(RoomSubscription room)
    {
        if (!_rooms.TryGetValue(room.Name, out var known) || known != room)
            return;
        room.IsFillBackingOff = false;
        FillGap(room);
    }

    private void FillGap(RoomSubscription room)
    {
        if (room.HasGap && room.PendingFill is null && !room.IsFillBackingOff)
            room.PendingFill = commands.EnqueueGapFill(room.Name, room.Cursor);
    }

    private static void Deliver(RoomSubscription room, IReadOnlyList<RoomItem> items, List<ClientEffect> effects)
    {
        room.RecordCursorTimeFrom(items);
        for (var i = 0; room.Drafts.Count > 0 && i < items.Count; i++)
        {
            if (items[i].Kind is RoomItemKind.Edited or RoomItemKind.Deleted)
                room.Drafts.Remove(items[i].Of);
        }

        if (items.Count > 0)
            effects.Add(new ClientEffect.Deliver(new RoomItems(room.Name, items)));
    }

    private RoomSubscription GetOrAdd(string name)
    {
        if (!_rooms.TryGetValue(name, out var room))
            _rooms.Add(name, room = new RoomSubscription(name, heldItemsMax));
        return room;
    }
}
