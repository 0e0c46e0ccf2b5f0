using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// A node's cache of a room's newest events. It tracks the number of members, and applies later changes to the cached
/// messages.
/// </summary>
internal sealed class RoomWindow : EventWindow<RoomItem>
{
    /// <summary>The number of members after the newest event.</summary>
    public int Members { get; private set; }

    public FanoutDrafts Drafts { get; } = new();

    public override void OnSubscribed(long head, int count)
    {
        if (!IsLive)
        {
            Members = count;
            Drafts.BeginAfter(head);
        }

        base.OnSubscribed(head, count);
    }

    /// <summary>
    /// Returns whether the window has all events from a sequence number on, and none of them matches.
    /// </summary>
    public bool HasNoneFrom(long seq, Predicate<RoomItem> matches) =>
        IsLive
        && !IsBehind
        && seq >= Before
        && Items.FindIndex((int)Math.Clamp(seq - Before - 1, 0, Items.Count), matches) < 0;

    /// <summary>Drops the events that are older than a time. Returns true if there were any.</summary>
    public bool Expire(long oldestUnixMs)
    {
        if (Items.Count == 0 || Items[0].AtUnixMs >= oldestUnixMs)
            return false;
        var kept = Items.FindIndex(item => item.AtUnixMs >= oldestUnixMs);
        Items.RemoveRange(0, kept < 0 ? Items.Count : kept);
        return true;
    }

    /// <summary>Drops the events up to the last one that matches, so that readers get them from the journal.</summary>
    public void DropThrough(Predicate<RoomItem> matches) => Items.RemoveRange(0, 1 + Items.FindLastIndex(matches));

    /// <summary>
    /// Copies a page of events. Returns false if part of it must be read from the journal: the window begins after the
    /// cursor, or ends before the page is full and before <paramref name="head"/>, the newest event that the room's
    /// actor has reported.
    /// </summary>
    public bool TryPage(long after, List<RoomItem> into, int max, long head) =>
        TryRead(after, into, max) && (into.Count == max || Last >= head);

    /// <summary>
    /// Extends the window backwards with events that were read from the journal, in order and without a gap. Those that
    /// adjoin the window's beginning are kept, so that they can be read while the database is unavailable.
    /// </summary>
    public void Prepend(IReadOnlyList<RoomItem> items)
    {
        // Leave as much headroom as trimming does, so that the next events do not evict these at once.
        var freeSlots = WindowMax - (WindowMax / 8) - Items.Count;
        if (!IsLive || freeSlots <= 0 || items.Count == 0 || items[0].Seq > Before || items[^1].Seq < Before)
            return;
        var end = (int)(Before - items[0].Seq) + 1;
        var earlier = items.Skip(end - Math.Min(end, freeSlots)).Take(Math.Min(end, freeSlots)).ToList();
        var members = Members - Items.Sum(MemberCountDelta);
        for (var i = earlier.Count - 1; i >= 0; i--)
        {
            members = earlier[i].MembersAfter ??= members;
            members -= MemberCountDelta(earlier[i]);
        }
        Items.InsertRange(0, earlier);
        for (var i = earlier.Count; i < Items.Count; i++)
            ApplyChange(Items[i]); // The prepended messages may have been read before this event changed them.
    }

    protected override void OnAppended(RoomItem item)
    {
        // Rows that an upgrade has taken over do not record the number of members.
        Members = item.MembersAfter ?? Members + MemberCountDelta(item);
        item.MembersAfter = Members;
        ApplyChange(item);
        Drafts.RemoveIfEnded(item);
    }

    /// <summary>Applies a change to the cached message, so that readers get its current state.</summary>
    private void ApplyChange(RoomItem change)
    {
        if (change.Event is not ChangedEvent changed)
            return;
        if (At(changed.MessageSeq) is { Event: SaidEvent message } item)
        {
            var updated = changed.Apply(message, change.Seq);
            if (updated != message)
                Replace(item, updated);
        }
        if (changed is ReactedEvent)
            return;
        // The cached event of the message's previous edit also holds the replaced text. Remove it there too, even if
        // the message itself is older than the window.
        for (var seq = change.Seq - 1; seq > Math.Max(Before, changed.MessageSeq); seq--)
        {
            if (At(seq) is not { Event: EditedEvent edited } previousEdit || edited.MessageSeq != changed.MessageSeq)
                continue;
            if (edited.Text is not null)
                Replace(previousEdit, edited.WithoutContent());
            return;
        }
    }

    private RoomItem? At(long seq) => seq > Before && seq <= Last ? Items[(int)(seq - Before) - 1] : null;

    private void Replace(RoomItem item, RoomEvent updated) =>
        Items[(int)(item.Seq - Before) - 1] = item with { Event = updated, Encoded = null };

    private static int MemberCountDelta(RoomItem item) =>
        item.Event switch
        {
            CreatedEvent or JoinedEvent => 1,
            LeftEvent => -1,
            _ => 0,
        };
}
