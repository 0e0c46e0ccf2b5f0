using System.Runtime.InteropServices;

namespace ActorCluster.Entities;

/// <summary>
/// A node's cache of an entity's newest committed events, without gaps. Each subscriber reads it with its own cursor.
/// </summary>
/// <remarks>
/// Not thread-safe. Duplicates are dropped, and the fanout reads missing events from the journal. The entity's previous
/// actor may deliver events late. They are committed and therefore valid, though perhaps not the newest.
/// </remarks>
internal class EventWindow<TItem>
    where TItem : EntityItem
{
    /// <summary>The maximum number of events in a window.</summary>
    protected const int WindowMax = 1024;

    /// <summary><see cref="Shrink"/> keeps at least this many events.</summary>
    private const int WindowMin = 32;

    /// <summary>The number of events that <see cref="Shrink"/> divides among the windows of all entities.</summary>
    private const int ItemsOfAllEntities = 64 * WindowMax;

    private long _head;
    private long _lastAtShrink;

    /// <summary>
    /// The sequence number of the newest event in the window. Until an event arrives, it is that of the entity's newest
    /// event when the subscription began.
    /// </summary>
    public long Last { get; private set; }

    /// <summary>
    /// The sequence number before the oldest event. A reader with an older cursor must read the journal.
    /// </summary>
    public long Before => Last - Items.Count;

    /// <summary>Whether the entity has acknowledged the subscription at least once.</summary>
    public bool IsLive { get; private set; }

    /// <summary>Whether the journal is known to have events after <see cref="Last"/>.</summary>
    public bool IsBehind => IsLive && _head > Last;

    protected List<TItem> Items { get; } = [];

    /// <inheritdoc cref="IEntityListener.OnSubscribed" />
    public virtual void OnSubscribed(long head, int count)
    {
        if (!IsLive)
            Last = head;
        IsLive = true;
        _head = Math.Max(_head, head);
    }

    /// <inheritdoc cref="IEntityListener.OnCommitted" />
    public void OnCommitted(IReadOnlyList<EntityItem> items)
    {
        if (!IsLive)
            return; // The acknowledgement of the subscription determines where the window begins.
        _head = Math.Max(_head, items[^1].Seq);
        Append(items);
    }

    /// <summary>Appends those of the items that follow <see cref="Last"/> without a gap.</summary>
    public void Append(IReadOnlyList<EntityItem> items)
    {
        for (var i = 0; i < items.Count; i++)
        {
            if (items[i].Seq != Last + 1)
                continue;
            var item = (TItem)items[i];
            Items.Add(item);
            Last = item.Seq;
            OnAppended(item);
        }

        if (Items.Count > WindowMax)
            Items.RemoveRange(0, Items.Count - WindowMax + (WindowMax / 8));
    }

    /// <summary>
    /// Copies the events after a cursor. Returns false if the subscription is not acknowledged yet, or the cursor is
    /// older than <see cref="Before"/>.
    /// </summary>
    public bool TryRead(long after, List<TItem> into, int max)
    {
        if (!IsLive || after < Before)
            return false;
        if (after >= Last)
            return true; // A client may send a cursor beyond the newest event.
        var first = (int)(after - Before);
        into.AddRange(CollectionsMarshal.AsSpan(Items).Slice(first, Math.Clamp(max, 0, Items.Count - first)));
        return true;
    }

    /// <summary>
    /// Trims the window to its share of the node's memory. Events that arrived since the last call are kept for their
    /// readers. Returns false if the window is still larger than its share.
    /// </summary>
    /// <param name="entities">The number of entities that the node subscribes to.</param>
    public bool Shrink(int entities)
    {
        var share = Math.Clamp(ItemsOfAllEntities / Math.Max(1, entities), WindowMin, WindowMax);
        var kept = Math.Max(share, Last - _lastAtShrink);
        _lastAtShrink = Last;
        if (Items.Count <= kept)
            return Items.Count <= share;
        Items.RemoveRange(0, Items.Count - (int)kept);
        if (Items.Capacity > 4 * kept)
            Items.TrimExcess();
        return kept == share;
    }

    protected virtual void OnAppended(TItem item) { }
}
