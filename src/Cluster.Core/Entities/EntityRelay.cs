using System.Numerics;

namespace ActorCluster.Entities;

/// <summary>One entity as this node follows it: a single subscription, whose events all local subscribers share. Thread-safe.</summary>
internal class EntityRelay<TItem>(string key, EntityRelays<TItem> relays, EventWindow<TItem> window) : IEntityListener
    where TItem : EntityItem
{
    private const int FillItems = 1000;
    private const int RenewTicks = 8;
    private const int RestMsEach = 8;
    private const int RestMsMax = 40;
    private const int RetryAfterMs = 100;
    private const int RetryAfterMsMax = 1_000;

    private readonly List<SubscriberGroup> _groups = [];
    private volatile SubscriberGroup[] _groupsCopy = [];
    private volatile bool _isAnswered;
    private volatile bool _isDead;
    private long _newest;
    private int _ticks;
    private bool _isFilling;
    private long _untold;
    private bool _isResting;

    public string Key => key;

    /// <summary>The sequence number of the newest item here. Subscribers are woken after it has grown.</summary>
    public long Newest => Volatile.Read(ref _newest);

    /// <summary>The database went back, so its subscribers must find out where they stand, and follow another relay.</summary>
    public bool IsOutdated { get; private set; }

    /// <summary>It has more than one subscriber.</summary>
    public bool HasSeveral => _groupsCopy is [_, _, ..] or [{ IsSingle: false }];

    /// <summary>Changes whenever items that were read before must not be shown any more.</summary>
    public virtual int Revision => 0;

    public virtual bool ReportsUsers => false;

    public virtual IReadOnlyCollection<string> Attending => [];

    public virtual IReadOnlyCollection<string> Watching => [];

    /// <summary>Guards the window.</summary>
    protected Lock Lock { get; } = new();

    protected IEnumerable<IRelaySubscriber> Subscribers => _groupsCopy.SelectMany(group => group.Subscribers);

    /// <summary>False when the last subscriber has just gone, so that another relay is to be made.</summary>
    public bool Add(IRelaySubscriber subscriber)
    {
        bool isFirst;
        SubscriberGroup group;
        lock (Lock)
        {
            if (_isDead)
                return false;
            isFirst = _groups.Count == 0;
            group = _groups.Find(known => !known.IsFull) ?? AddGroup();
            group.Add(subscriber);
        }

        if (isFirst)
            Subscribe();
        else
            group.Schedule();
        return true;
    }

    public void Remove(IRelaySubscriber subscriber)
    {
        lock (Lock)
        {
            if (_groups.Find(group => group.Remove(subscriber)) is { IsEmpty: true } empty)
            {
                _groups.Remove(empty);
                _groupsCopy = [.. _groups];
            }

            if (_groups.Count > 0 || _isDead)
                return;
            _isDead = true;
        }

        relays.Forget(this);
        relays.Subscriptions.Unfollow(key, this);
    }

    /// <summary>Call it four times a second. It renews the subscription every 2 s, and sooner while that is unanswered.</summary>
    /// <param name="entities">How many this node follows.</param>
    public virtual void Tick(int entities)
    {
        lock (Lock)
            window.Shrink(entities);
        var ticks = Interlocked.Increment(ref _ticks);
        if (ticks % RenewTicks == 0 || (!_isAnswered && BitOperations.IsPow2(ticks)))
            relays.Subscriptions.Follow(key, this);
    }

    /// <summary>Copies items after a cursor. False if they must be read by <see cref="ReadAsync"/>, or nothing is known yet.</summary>
    /// <param name="after">The reader's cursor.</param>
    /// <param name="into">Gets them.</param>
    /// <param name="max">At most so many.</param>
    /// <param name="last">The sequence number of the newest item here; null while nothing is known of the entity.</param>
    public bool TryRead(long after, List<TItem> into, int max, out long? last)
    {
        lock (Lock)
        {
            last = window.IsLive ? window.Last : null;
            return window.TryRead(after, into, max);
        }
    }

    /// <inheritdoc cref="EntityRelays{TItem}.ReadAsync" />
    public Task<IReadOnlyList<TItem>?> ReadAsync(long after, int limit) => relays.ReadAsync(key, after, limit);

    public void Outdate()
    {
        IsOutdated = true;
        WakeAll();
    }

    public void Subscribed(long head, int count)
    {
        _isAnswered = true;
        lock (Lock)
        {
            var isRenewal = window.IsLive;
            window.Subscribed(head, count);
            Grown();
            if (isRenewal)
                return; // What it shows to be missing is told when it was read.
        }

        WakeAll();
    }

    public void Committed(IReadOnlyList<EntityItem> items)
    {
        lock (Lock)
        {
            var before = window.Last;
            window.Committed(items);
            Received(items);
            Grown();
            _untold += window.Last - before;
            if (window.Last == before || _isResting)
                return;
            _isResting = true;
        }

        _ = WakeAndRestAsync();
    }

    public virtual void Signalled(IEntitySignal signal) { }

    /// <summary>An event that committed just before its owner died must not wait for the next one.</summary>
    public void OwnerGone() => Subscribe();

    /// <summary>Called under the lock, for items that were just offered to the window.</summary>
    protected virtual void Received(IReadOnlyList<EntityItem> items) { }

    private void Subscribe()
    {
        _isAnswered = false;
        Volatile.Write(ref _ticks, 0);
        relays.Subscriptions.Follow(key, this);
        if (_isDead)
            relays.Subscriptions.Unfollow(key, this); // The last subscriber went meanwhile, and may have come first.
    }

    /// <summary>Under the lock.</summary>
    private void Grown()
    {
        Volatile.Write(ref _newest, window.Last);
        if (!window.IsBehind || _isFilling || _isDead)
            return;
        _isFilling = true;
        _ = Task.Run(FillAsync);
    }

    /// <summary>A frame costs more than its content. So if many follow a busy entity, its next events gather for a moment.</summary>
    private async Task WakeAndRestAsync()
    {
        while (true)
        {
            long told;
            lock (Lock)
            {
                told = _untold;
                _untold = 0;
                _isResting = told > 0;
            }

            if (told == 0)
                return;
            WakeAll();
            if (told > 1 && _groupsCopy is [{ IsMany: true }, ..] or [_, _, ..])
                await Task.Delay((int)Math.Min(RestMsMax, (told - 1) * RestMsEach)).ConfigureAwait(false);
        }
    }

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

    /// <summary>Reads what is missing from the journal, until nothing is.</summary>
    private async Task FillAsync()
    {
        for (var pauseMs = RetryAfterMs; ; )
        {
            var items = await TryReadMissingAsync().ConfigureAwait(false);
            lock (Lock)
            {
                window.Filled(items);
                Received(items);
                Volatile.Write(ref _newest, window.Last);
                _isFilling = window.IsBehind && !_isDead && !IsOutdated;
                if (!_isFilling)
                    break;
            }

            WakeAll();
            if (items.Count == 0)
                await Task.Delay(pauseMs).ConfigureAwait(false);
            pauseMs = items.Count == 0 ? Math.Min(2 * pauseMs, RetryAfterMsMax) : RetryAfterMs;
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
            return []; // It was reported, and is retried as while the database is unavailable.
        }
    }
}
