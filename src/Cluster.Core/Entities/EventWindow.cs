using System.Runtime.InteropServices;

namespace ActorCluster.Entities;

/// <summary>An entity's newest committed events on one node, without a gap. Subscribers read it by their own cursors.</summary>
/// <remarks>
/// Not thread-safe. Duplicates are dropped, and what is missing is read from the journal. A former owner may send late: its events are
/// committed, so they are true, though perhaps not the newest.
/// </remarks>
internal class EventWindow<TItem>
    where TItem : EntityItem
{
    protected const int WindowMax = 1024;
    private const int WindowMin = 32;
    private const int ItemsOfAllEntities = 64 * WindowMax;

    private long _head;
    private long _lastAtShrink;

    /// <summary>The sequence number of the newest item, or of where the window began.</summary>
    public long Last { get; private set; }

    /// <summary>The sequence number before the oldest item. A reader that is further behind reads the journal.</summary>
    public long Before => Last - Items.Count;

    /// <summary>The entity has answered the subscription at least once.</summary>
    public bool IsLive { get; private set; }

    /// <summary>The journal has events after <see cref="Last"/>.</summary>
    public bool IsBehind => IsLive && _head > Last;

    protected List<TItem> Items { get; } = [];

    /// <inheritdoc cref="IEntityListener.Subscribed" />
    public virtual void Subscribed(long head, int count)
    {
        if (!IsLive)
            Last = head;
        IsLive = true;
        _head = Math.Max(_head, head);
    }

    /// <inheritdoc cref="IEntityListener.Committed" />
    public void Committed(IReadOnlyList<EntityItem> items)
    {
        if (!IsLive)
            return; // The answer to the subscription tells where to begin.
        _head = Math.Max(_head, items[^1].Seq);
        Filled(items);
    }

    /// <summary>Appends those of the items that follow <see cref="Last"/> without a gap.</summary>
    public void Filled(IReadOnlyList<EntityItem> items)
    {
        for (var i = 0; i < items.Count; i++)
        {
            if (items[i].Seq != Last + 1)
                continue;
            var item = (TItem)items[i];
            Items.Add(item);
            Last = item.Seq;
            Appended(item);
        }

        if (Items.Count > WindowMax)
            Items.RemoveRange(0, Items.Count - WindowMax + (WindowMax / 8));
    }

    /// <summary>Copies items after a cursor; false when the window begins later than that.</summary>
    public bool TryRead(long after, List<TItem> into, int max)
    {
        if (!IsLive || after < Before)
            return false;
        if (after >= Last)
            return true; // Whatever a client claims to have seen, there is nothing after it.
        var first = (int)(after - Before);
        into.AddRange(CollectionsMarshal.AsSpan(Items).Slice(first, Math.Clamp(max, 0, Items.Count - first)));
        return true;
    }

    /// <summary>Cuts the window to its share of the node's memory. What has come since the last call stays for its readers.</summary>
    /// <param name="entities">How many the node follows.</param>
    public void Shrink(int entities)
    {
        var kept = Math.Max(
            Math.Clamp(ItemsOfAllEntities / Math.Max(1, entities), WindowMin, WindowMax),
            Last - _lastAtShrink
        );
        _lastAtShrink = Last;
        if (Items.Count <= kept)
            return;
        Items.RemoveRange(0, Items.Count - (int)kept);
        if (Items.Capacity > 4 * kept)
            Items.TrimExcess();
    }

    protected virtual void Appended(TItem item) { }
}
