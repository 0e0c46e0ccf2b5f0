using System.Numerics;
using ActorCluster.Common;

namespace ActorCluster.Entities;

/// <summary>
/// The fanout of one entity on this node: a single subscription to the entity, and a cache of its recent events (the
/// window), which all local subscribers share. Thread-safe.
/// </summary>
internal class EntityFanout<TItem>(string key, EntityFanouts<TItem> fanouts, EventWindow<TItem> window)
    : IEntityListener
    where TItem : EntityItem
{
    /// <summary>The maximum number of missing events that one read of the journal fetches.</summary>
    private const int FillItems = 1000;

    /// <summary>An unacknowledged subscription is repeated after one, two and four ticks.</summary>
    private const int RepeatTicksMax = 4;

    // The pause between two rounds of waking subscribers grows with the number of new events, up to a maximum.
    private const int PauseMsPerEvent = 8;
    private const int PauseMsMax = 40;

    // The first and the longest delay before a read of missing events that returned none is retried.
    private static readonly Backoff s_fillBackoff = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(1));

    private readonly List<SubscriberGroup> _groups = [];
    private volatile SubscriberGroup[] _groupsCopy = [];
    private volatile bool _isAcknowledged;
    private volatile bool _isClosed;
    private long _newest;
    private int _ticks;
    private bool _wantsTick;
    private bool _isFilling;
    private long _unannouncedEvents;
    private bool _isWaking;

    public string Key => key;

    /// <summary>
    /// The sequence number of the newest event in the window. Subscribers are woken after it has grown.
    /// </summary>
    public long Newest => Volatile.Read(ref _newest);

    /// <summary>
    /// Whether the database may have lost commits. Subscribers must then check their cursors, and subscribe to a new
    /// fanout.
    /// </summary>
    public bool IsOutdated { get; private set; }

    /// <summary>Whether the fanout has more than one subscriber.</summary>
    public bool HasSeveralSubscribers => _groupsCopy is [_, _, ..] or [{ IsSingle: false }];

    /// <summary>
    /// A counter that changes whenever items that were read before must be read again, as after a user's erasure.
    /// </summary>
    public virtual int Revision => 0;

    public virtual bool ReportsUsers => false;

    public virtual IReadOnlyCollection<string> UsersRemovedOnDisconnect => [];

    public virtual IReadOnlyCollection<string> UsersKeptPresent => [];

    /// <summary>Guards the window.</summary>
    protected Lock Lock { get; } = new();

    protected IEnumerable<IFanoutSubscriber> Subscribers => _groupsCopy.SelectMany(group => group.Subscribers);

    /// <summary>
    /// Adds a subscriber. Returns false if the last subscriber has just closed this fanout, so that a new one is
    /// needed.
    /// </summary>
    public bool Add(IFanoutSubscriber subscriber)
    {
        bool isFirst;
        lock (Lock)
        {
            if (_isClosed)
                return false;
            isFirst = _groups.Count == 0;
            (_groups.Find(known => !known.IsFull) ?? AddGroup()).Add(subscriber);
        }

        if (isFirst)
            Subscribe();
        return true;
    }

    public void Remove(IFanoutSubscriber subscriber)
    {
        lock (Lock)
        {
            if (_groups.Find(group => group.Remove(subscriber)) is { IsEmpty: true } empty)
            {
                _groups.Remove(empty);
                _groupsCopy = [.. _groups];
            }

            if (_groups.Count > 0 || _isClosed)
                return;
            _isClosed = true;
        }

        fanouts.Forget(this);
        fanouts.Subscriptions.Unsubscribe(key, this);
    }

    /// <summary>
    /// Shrinks the window, and repeats an unacknowledged subscription. See <see cref="RequestTick"/>.
    /// </summary>
    /// <param name="entities">The number of entities that this node subscribes to.</param>
    public virtual void Tick(int entities)
    {
        Interlocked.Exchange(ref _wantsTick, false);
        lock (Lock)
        {
            if (!window.Shrink(entities))
                RequestTick();
        }

        if (_isAcknowledged || Interlocked.Increment(ref _ticks) is var ticks && ticks > RepeatTicksMax)
            return;
        if (BitOperations.IsPow2(ticks))
            Renew();
        RequestTick();
    }

    /// <summary>Renews the subscription if that is due. Call it every 2 s.</summary>
    public void Renew()
    {
        if (_isClosed)
            return;
        fanouts.Subscriptions.Subscribe(key, this);
        // The last subscriber may have left meanwhile, and unsubscribed before the call above.
        if (_isClosed)
            fanouts.Subscriptions.Unsubscribe(key, this);
    }

    /// <summary>
    /// Copies the events after a cursor. Returns false if they must be read by <see cref="ReadAsync"/>, or if the
    /// entity has not acknowledged the subscription yet.
    /// </summary>
    /// <param name="after">The reader's cursor.</param>
    /// <param name="into">The list to which the events are added.</param>
    /// <param name="max">The maximum number of events.</param>
    /// <param name="last">
    /// The sequence number of the newest event in the window; null until the subscription is acknowledged.
    /// </param>
    public bool TryRead(long after, List<TItem> into, int max, out long? last)
    {
        lock (Lock)
        {
            last = window.IsLive ? window.Last : null;
            return window.TryRead(after, into, max);
        }
    }

    /// <inheritdoc cref="EntityFanouts{TItem}.ReadAsync" />
    public Task<IReadOnlyList<TItem>?> ReadAsync(long after, int limit) => fanouts.ReadAsync(key, after, limit);

    public void Invalidate()
    {
        IsOutdated = true;
        WakeAll();
    }

    public void OnSubscribed(long head, int count)
    {
        _isAcknowledged = true;
        lock (Lock)
        {
            var isRenewal = window.IsLive;
            window.OnSubscribed(head, count);
            OnWindowChanged();
            if (isRenewal)
            {
                RequestTick(); // The window's share may have shrunk.
                return; // If a renewal reveals missing events, subscribers are woken once those have been read.
            }
        }

        WakeAll();
    }

    public void OnCommitted(IReadOnlyList<EntityItem> items)
    {
        lock (Lock)
        {
            var before = window.Last;
            window.OnCommitted(items);
            OnItemsReceived(items);
            OnWindowChanged();
            _unannouncedEvents += window.Last - before;
            if (window.Last == before || _isWaking)
                return;
            _isWaking = true;
        }

        _ = WakeSubscribersAsync();
    }

    public virtual void OnSignal(IEntitySignal signal) { }

    /// <summary>
    /// Subscribes again at once, so that an event which was committed just before the actor stopped is not delayed
    /// until the next event.
    /// </summary>
    public void OnSubscriptionLost() => Subscribe();

    /// <summary>Called under the lock, with events that were just offered to the window.</summary>
    protected virtual void OnItemsReceived(IReadOnlyList<EntityItem> items) => RequestTick();

    /// <summary>Asks for one call of <see cref="Tick"/>. A fanout in which nothing happens gets none.</summary>
    protected void RequestTick()
    {
        if (!Interlocked.Exchange(ref _wantsTick, true))
            fanouts.AddToNextTick(this);
    }

    private void Subscribe()
    {
        _isAcknowledged = false;
        Volatile.Write(ref _ticks, 0);
        Renew();
        RequestTick();
    }

    /// <summary>
    /// Updates <see cref="Newest"/>, and starts reading the journal if events are missing. Call it under the lock.
    /// </summary>
    private void OnWindowChanged()
    {
        Volatile.Write(ref _newest, window.Last);
        if (!window.IsBehind || _isFilling || _isClosed)
            return;
        _isFilling = true;
        _ = Task.Run(FillAsync);
    }

    /// <summary>
    /// Wakes the subscribers until no new events are left. If a busy entity has many subscribers, this method pauses
    /// between rounds. Each subscriber then sends more events in one frame to its client, which is cheaper than several
    /// small frames.
    /// </summary>
    private async Task WakeSubscribersAsync()
    {
        while (true)
        {
            long newEvents;
            lock (Lock)
            {
                newEvents = _unannouncedEvents;
                _unannouncedEvents = 0;
                _isWaking = newEvents > 0;
            }

            if (newEvents == 0)
                return;
            WakeAll();
            if (newEvents > 1 && HasManySubscribers)
                await Task.Delay((int)Math.Min(PauseMsMax, (newEvents - 1) * PauseMsPerEvent)).ConfigureAwait(false);
        }
    }

    private bool HasManySubscribers => _groupsCopy is [{ IsAtLeastHalfFull: true }, ..] or [_, _, ..];

    private void WakeAll()
    {
        foreach (var group in _groupsCopy)
            group.Schedule();
    }

    private SubscriberGroup AddGroup()
    {
        var group = new SubscriberGroup(this);
        _groups.Add(group);
        _groupsCopy = [.. _groups];
        return group;
    }

    /// <summary>Reads missing events from the journal until the window has caught up.</summary>
    private async Task FillAsync()
    {
        for (var emptyReads = 0; ; )
        {
            var items = await TryReadMissingAsync().ConfigureAwait(false);
            lock (Lock)
            {
                window.Append(items);
                OnItemsReceived(items);
                Volatile.Write(ref _newest, window.Last);
                _isFilling = window.IsBehind && !_isClosed && !IsOutdated;
                if (!_isFilling)
                    break;
            }

            WakeAll();
            if (items.Count == 0)
                await Task.Delay(s_fillBackoff.After(emptyReads)).ConfigureAwait(false);
            emptyReads = items.Count == 0 ? emptyReads + 1 : 0;
        }

        WakeAll();
    }

    private async Task<IReadOnlyList<TItem>> TryReadMissingAsync()
    {
        try
        {
            return await ReadAsync(Newest, FillItems).ConfigureAwait(false) ?? [];
        }
        catch (Exception)
        {
            return []; // ReadAsync has reported the error. The read is retried, as it is during a database outage.
        }
    }
}
