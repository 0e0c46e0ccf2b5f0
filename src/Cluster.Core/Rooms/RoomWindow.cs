using System.Runtime.InteropServices;

namespace ActorCluster.Rooms;

/// <summary>A room's committed items as one node has them: a window of the newest, gapless, that sessions read by their own cursors.</summary>
/// <remarks>Not thread-safe. Whatever arrives twice is dropped, whatever is missing is read from the journal. A former owner may speak late: what it says is
/// committed, so true, though perhaps not the newest.</remarks>
internal sealed class RoomWindow
{
    private const int WindowMax = 1024;
    private const int WindowMin = 32;
    private const int ItemsOfAllRooms = 64 * WindowMax;

    private readonly List<RoomItem> _window = [];
    private long _head;
    private long _lastAtShrink;

    /// <summary>Sequence of the newest item, or of where the stream began.</summary>
    public long Last { get; private set; }

    /// <summary>Sequence before the oldest item of the window; who is further behind reads the journal.</summary>
    public long Before => Last - _window.Count;

    /// <summary>Members of the room after the item <see cref="Last"/>.</summary>
    public int Members { get; private set; }

    /// <summary>The owner has answered at least once.</summary>
    public bool IsLive { get; private set; }

    /// <summary>There is more in the journal, behind <see cref="Last"/>, than came here.</summary>
    public bool IsBehind => IsLive && _head > Last;

    /// <summary>The owner's answer to a subscription.</summary>
    public void Following(long head, int members)
    {
        if (!IsLive) (IsLive, Last, Members) = (true, head, members);
        _head = Math.Max(_head, head);
    }

    /// <summary>A push of the owner: items without a gap, at least one.</summary>
    public void News(IReadOnlyList<RoomItem> items)
    {
        if (!IsLive) return; // The answer to the subscription tells where to begin.
        _head = Math.Max(_head, items[^1].Seq);
        Append(items);
    }

    /// <summary>Items of the journal from <see cref="Last"/> + 1 on.</summary>
    public void Filled(IReadOnlyList<RoomItem> items) => Append(items);

    /// <summary>Copies items after a cursor; false when the window begins later than that.</summary>
    public bool TryRead(long after, List<RoomItem> into, int max)
    {
        if (!IsLive || after < Before) return false;
        if (after >= Last) return true; // Whatever a client claims to have seen, there is nothing behind it.
        var first = (int)(after - Before);
        into.AddRange(CollectionsMarshal.AsSpan(_window).Slice(first, Math.Clamp(max, 0, _window.Count - first)));
        return true;
    }

    /// <summary>Whether all items from a sequence on are here, and none of them fits.</summary>
    public bool HasNoneFrom(long seq, Predicate<RoomItem> fits) =>
        IsLive && !IsBehind && seq >= Before && _window.FindIndex((int)Math.Clamp(seq - Before - 1, 0, _window.Count), fits) < 0;

    /// <summary>Drops the items that are older than a time; true if there were any.</summary>
    public bool Expire(long oldestUnixMs)
    {
        if (_window.Count == 0 || _window[0].AtUnixMs >= oldestUnixMs) return false;
        var kept = _window.FindIndex(item => item.AtUnixMs >= oldestUnixMs);
        _window.RemoveRange(0, kept < 0 ? _window.Count : kept);
        return true;
    }

    /// <summary>Drops the items up to the last one that fits, so that readers get them from the journal.</summary>
    public void DropThrough(Predicate<RoomItem> fits) => _window.RemoveRange(0, 1 + _window.FindLastIndex(fits));

    /// <summary>Cuts the window to its share of a node's memory. What has come since the last call stays, because readers may be about to ask for it.</summary>
    /// <param name="rooms">How many rooms the node follows.</param>
    public void Shrink(int rooms)
    {
        var kept = Math.Max(Math.Clamp(ItemsOfAllRooms / Math.Max(1, rooms), WindowMin, WindowMax), Last - _lastAtShrink);
        _lastAtShrink = Last;
        if (_window.Count <= kept) return;
        _window.RemoveRange(0, _window.Count - (int)kept);
        if (_window.Capacity > 4 * kept) _window.TrimExcess();
    }

    /// <summary>A page as of a head that the owner named; false when some of it must be read from the journal.</summary>
    public bool TryPage(long after, List<RoomItem> into, int max, long head) => TryRead(after, into, max) && (into.Count == max || Last >= head);

    /// <summary>Items that were read from the journal, in order and without a gap: what joins the window's beginning stays, so that it is there while the store is away.</summary>
    public void Preceded(IReadOnlyList<RoomItem> items)
    {
        var room = WindowMax - (WindowMax / 8) - _window.Count; // As after a cut: what comes next must not cut it off again at once.
        if (!IsLive || room <= 0 || items.Count == 0 || items[0].Seq > Before || items[^1].Seq < Before) return;
        var end = (int)(Before - items[0].Seq) + 1;
        var earlier = items.Skip(end - Math.Min(end, room)).Take(Math.Min(end, room)).ToList();
        var members = Members - _window.Sum(MembersBy);
        for (var i = earlier.Count - 1; i >= 0; i--)
        {
            members = earlier[i].MembersAfter ??= members;
            members -= MembersBy(earlier[i]);
        }
        _window.InsertRange(0, earlier);
        for (var i = earlier.Count; i < _window.Count; i++) Amend(_window[i]); // They may have been read before it was changed.
    }

    /// <summary>Whoever reads the message from here gets it as it is now.</summary>
    private void Amend(RoomItem by)
    {
        if (by.Event is not ChangedEvent changed) return;
        if (At(changed.Of) is { Event: SaidEvent message } item && changed.Apply(message, by.Seq) is var now && now != message) Replace(item, now);
        if (changed is ReactedEvent) return;
        // Its former content goes wherever it stood, also if the message itself is older than the window.
        for (var seq = by.Seq - 1; seq > Math.Max(Before, changed.Of); seq--)
        {
            if (At(seq) is not { Event: EditedEvent edited } former || edited.Of != changed.Of) continue;
            if (edited.Text is not null) Replace(former, edited.WithoutContent());
            return;
        }
    }

    private RoomItem? At(long seq) => seq > Before && seq <= Last ? _window[(int)(seq - Before) - 1] : null;

    private void Replace(RoomItem item, RoomEvent now) => _window[(int)(item.Seq - Before) - 1] = item with { Event = now, Encoded = null };

    private static int MembersBy(RoomItem item) => item.Event switch
    {
        CreatedEvent or JoinedEvent => 1,
        LeftEvent => -1,
        _ => 0,
    };

    private void Append(IReadOnlyList<RoomItem> items)
    {
        foreach (var item in items)
        {
            if (item.Seq != Last + 1) continue; // Had before, or behind a gap that is read first.
            item.MembersAfter = Members = item.MembersAfter ?? Members + MembersBy(item); // Rows of the former engine do not tell.
            _window.Add(item);
            Last = item.Seq;
            Amend(item);
        }
        if (_window.Count > WindowMax) _window.RemoveRange(0, _window.Count - WindowMax + (WindowMax / 8));
    }
}
