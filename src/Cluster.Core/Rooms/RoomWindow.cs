using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>A room's newest events on one node, with its member count, and with each message as it reads now.</summary>
internal sealed class RoomWindow : EventWindow<RoomItem>
{
    /// <summary>Members of the room after the newest item.</summary>
    public int Members { get; private set; }

    public RelayDrafts Drafts { get; } = new();

    public override void Subscribed(long head, int count)
    {
        if (!IsLive)
        {
            Members = count;
            Drafts.BeginAfter(head);
        }

        base.Subscribed(head, count);
    }

    /// <summary>Whether all items from a sequence on are here, and none of them fits.</summary>
    public bool HasNoneFrom(long seq, Predicate<RoomItem> fits) =>
        IsLive
        && !IsBehind
        && seq >= Before
        && Items.FindIndex((int)Math.Clamp(seq - Before - 1, 0, Items.Count), fits) < 0;

    /// <summary>Drops the items that are older than a time; true if there were any.</summary>
    public bool Expire(long oldestUnixMs)
    {
        if (Items.Count == 0 || Items[0].AtUnixMs >= oldestUnixMs)
            return false;
        var kept = Items.FindIndex(item => item.AtUnixMs >= oldestUnixMs);
        Items.RemoveRange(0, kept < 0 ? Items.Count : kept);
        return true;
    }

    /// <summary>Drops the items up to the last one that fits, so that readers get them from the journal.</summary>
    public void DropThrough(Predicate<RoomItem> fits) => Items.RemoveRange(0, 1 + Items.FindLastIndex(fits));

    /// <summary>A page as of a head that the owner named; false when some of it must be read from the journal.</summary>
    public bool TryPage(long after, List<RoomItem> into, int max, long head) =>
        TryRead(after, into, max) && (into.Count == max || Last >= head);

    /// <summary>
    /// Items that were read from the journal, in order and without a gap: what joins the window's beginning stays, so that it is
    /// there while the store is away.
    /// </summary>
    public void Preceded(IReadOnlyList<RoomItem> items)
    {
        var room = WindowMax - (WindowMax / 8) - Items.Count; // As after a cut: what comes next must not cut it off again at once.
        if (!IsLive || room <= 0 || items.Count == 0 || items[0].Seq > Before || items[^1].Seq < Before)
            return;
        var end = (int)(Before - items[0].Seq) + 1;
        var earlier = items.Skip(end - Math.Min(end, room)).Take(Math.Min(end, room)).ToList();
        var members = Members - Items.Sum(MembersBy);
        for (var i = earlier.Count - 1; i >= 0; i--)
        {
            members = earlier[i].MembersAfter ??= members;
            members -= MembersBy(earlier[i]);
        }
        Items.InsertRange(0, earlier);
        for (var i = earlier.Count; i < Items.Count; i++)
            Amend(Items[i]); // They may have been read before it was changed.
    }

    protected override void Appended(RoomItem item)
    {
        item.MembersAfter = Members = item.MembersAfter ?? Members + MembersBy(item); // Rows of the former engine do not tell.
        Amend(item);
        Drafts.Take(item);
    }

    /// <summary>Whoever reads the message from here gets it as it is now.</summary>
    private void Amend(RoomItem by)
    {
        if (by.Event is not ChangedEvent changed)
            return;
        if (
            At(changed.Of) is { Event: SaidEvent message } item
            && changed.Apply(message, by.Seq) is var now
            && now != message
        )
            Replace(item, now);
        if (changed is ReactedEvent)
            return;
        // Its former content goes wherever it stood, also if the message itself is older than the window.
        for (var seq = by.Seq - 1; seq > Math.Max(Before, changed.Of); seq--)
        {
            if (At(seq) is not { Event: EditedEvent edited } former || edited.Of != changed.Of)
                continue;
            if (edited.Text is not null)
                Replace(former, edited.WithoutContent());
            return;
        }
    }

    private RoomItem? At(long seq) => seq > Before && seq <= Last ? Items[(int)(seq - Before) - 1] : null;

    private void Replace(RoomItem item, RoomEvent now) =>
        Items[(int)(item.Seq - Before) - 1] = item with { Event = now, Encoded = null };

    private static int MembersBy(RoomItem item) =>
        item.Event switch
        {
            CreatedEvent or JoinedEvent => 1,
            LeftEvent => -1,
            _ => 0,
        };
}
