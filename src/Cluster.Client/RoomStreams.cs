namespace ActorCluster.Client;

/// <summary>The rooms that a session follows. Gaps are filled by commands of its own, which end with their connection: the next hello asks the same.</summary>
internal sealed class RoomStreams(CommandWindow commands, int heldItemsMax)
{
    private readonly SortedDictionary<string, FollowedRoom> _rooms = new(StringComparer.Ordinal);

    /// <summary>For the hello.</summary>
    public IEnumerable<FollowedRoom> Followed => _rooms.Values.Where(r => r.Following);

    public void Interrupt()
    {
        foreach (var room in _rooms.Values)
            room.Interrupt();
    }

    /// <summary>A join whose fate is unknown follows nothing; a leave's room is followed until the server says otherwise.</summary>
    public void StartAnew()
    {
        foreach (var name in _rooms.Where(r => !r.Value.Following).Select(r => r.Key).ToList())
            _rooms.Remove(name);
    }

    /// <summary>A join was answered: the stream begins behind <paramref name="after"/>.</summary>
    public void Opened(string name, long after)
    {
        var room = RoomOf(name);
        room.Follow(after);
        FillGap(room);
    }

    public void NotOpened(string name)
    {
        if (_rooms.TryGetValue(name, out var room) && !room.Following && !commands.IsOpening(name))
            _rooms.Remove(name);
    }

    public void Left(string name)
    {
        // A join sent after the leave may have run already, before a fail-over: its stream was delivered, the cursor must stay.
        if (!commands.IsOpening(name))
            _rooms.Remove(name);
        else if (_rooms.TryGetValue(name, out var room))
            room.Suspend();
    }

    public void Ended(string name, string code, string message, List<ClientEffect> effects)
    {
        if (!_rooms.Remove(name, out var room) || !room.Following)
            return;
        if (!commands.IsLeaving(name))
            effects.Add(new ClientEffect.EndRoom(new RoomEnded(name, code, message))); // Else it is the answer's business.
    }

    public void Items(string name, IReadOnlyList<RoomItem> items, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(name, out var room))
        {
            if (!commands.IsOpening(name))
                return; // The tail of a stream that was left.
            room = RoomOf(name); // Remembers the head: what came before the join's answer is asked for after it.
        }
        Deliver(room, room.Take(items), effects);
        FillGap(room);
    }

    public void Grow(ServerFrame frame, List<ClientEffect> effects)
    {
        if (!_rooms.ContainsKey(frame.Room) && !commands.IsOpening(frame.Room))
            return;
        var drafts = RoomOf(frame.Room).Drafts;
        if ((frame.Replaces ? "" : drafts.GetValueOrDefault(frame.Of)) is not { } before)
            return;
        effects.Add(
            new ClientEffect.Grow(new MessageGrowth(frame.Room, frame.Of, drafts[frame.Of] = before + frame.Text))
        );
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

    /// <summary>The application has read a page of history.</summary>
    public void Saw(string name, HistoryPage page) => _rooms.GetValueOrDefault(name)?.Saw(page.Items);

    public void Filled(PendingCommand fill, IReadOnlyList<RoomItem> items, long head, List<ClientEffect> effects)
    {
        if (!_rooms.TryGetValue(fill.Room, out var room) || room.Fill != fill)
            return;
        room.Fill = null;
        var ready = room.TakeHistory(items, head);
        if (ready is null)
        {
            room.FillWaiting = true; // The answer is older than what the stream showed.
            commands.SetTimer(RetryPause.After(++room.FillRefusals, -1), room, effects);
            return;
        }
        room.FillRefusals = 0;
        Deliver(room, ready, effects);
        FillGap(room);
    }

    /// <summary>The server will not say what is missing: as a rule because the user is no member any more.</summary>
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

    private FollowedRoom RoomOf(string name)
    {
        if (!_rooms.TryGetValue(name, out var room))
            _rooms.Add(name, room = new FollowedRoom(name, heldItemsMax));
        return room;
    }
}
