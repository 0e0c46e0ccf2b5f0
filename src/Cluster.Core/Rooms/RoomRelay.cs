using System.Numerics;
using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>One room as this node follows it.</summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class RoomRelay(string name, RoomRelayDriver driver) : IEntityListener
{
    private const int FillItems = 1000;
    private const int RenewTicks = 8;
    private const int RestMsEach = 8, RestMsMax = 40;
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RetryAfterMax = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly RoomWindow _stream = new();
    private readonly List<SubscriberGroup> _groups = [];
    private volatile SubscriberGroup[] _groupsCopy = [];
    private volatile RoomFrame? _frame;
    private volatile bool _isAnswered;
    private volatile bool _isDead;
    private long _newest;
    private int _ticks;
    private bool _isFilling;
    private long _untold;
    private bool _isResting;

    public string Name { get; } = name;

    /// <inheritdoc />
    public IReadOnlyCollection<string> Attending => UsersOf(onlyWatching: false);

    /// <inheritdoc />
    public IReadOnlyCollection<string> Watching => UsersOf(onlyWatching: true);

    /// <summary>Sequence of the newest item here. Followers are told after it has grown.</summary>
    public long Newest => Volatile.Read(ref _newest);

    public bool IsOutdated { get; private set; }

    /// <summary>More than one follower.</summary>
    public bool HasSeveral => _groupsCopy is [_, _, ..] or [{ IsSingle: false }];

    /// <summary>The frame that was made last.</summary>
    public RoomFrame? Frame => _frame;

    /// <inheritdoc cref="RecentErasures.Count" />
    public int Erasures => driver.Erasures.Count;

    /// <summary>Offers the other followers a frame that was made of these items.</summary>
    public void Share(RoomFrame frame, IReadOnlyList<RoomItem> items)
    {
        // In this order, so that either this check or an erasure that runs meanwhile takes it back.
        Interlocked.Exchange(ref _frame, frame);
        if (driver.Erasures.ConcernAny(items)) _frame = null;
    }

    /// <summary>False when the last follower has just gone: another relay is to be made.</summary>
    public bool Add(IRoomFollower follower)
    {
        bool isFirst;
        SubscriberGroup group;
        lock (_lock)
        {
            if (_isDead) return false;
            isFirst = _groups.Count == 0;
            group = _groups.Find(g => !g.IsFull) ?? AddGroup();
            group.Add(follower);
        }
        if (isFirst) Subscribe();
        else group.Schedule();
        return true;
    }

    public void Remove(IRoomFollower follower)
    {
        lock (_lock)
        {
            if (_groups.Find(g => g.Remove(follower)) is { IsEmpty: true } empty)
            {
                _groups.Remove(empty);
                _groupsCopy = [.. _groups];
            }
            if (_groups.Count > 0 || _isDead) return;
            _isDead = true;
        }
        driver.Forget(this);
        driver.Unsubscribe(this);
    }

    /// <summary>To be called four times a second: renews the subscription every 2 s, since a room forgets who is silent, and asks sooner while it is unanswered.</summary>
    /// <param name="oldestUnixMs">Older items have expired.</param>
    /// <param name="rooms">How many rooms this node follows.</param>
    public void Tick(long oldestUnixMs, int rooms)
    {
        lock (_lock)
        {
            _stream.Shrink(rooms);
            if (_stream.Expire(oldestUnixMs)) _frame = null;
        }

        var ticks = Interlocked.Increment(ref _ticks);
        if (ticks % RenewTicks == 0 || (!_isAnswered && BitOperations.IsPow2(ticks))) driver.Subscribe(this);
    }

    /// <summary>Copies items after a cursor; false when they must be read from the journal (<see cref="ReadAsync"/>), or nothing is known yet.</summary>
    /// <param name="after">Sequence that the reader has.</param>
    /// <param name="into">Gets them.</param>
    /// <param name="max">At most so many.</param>
    /// <param name="last">Sequence of the newest item here; null while nothing is known of the room.</param>
    public bool TryRead(long after, List<RoomItem> into, int max, out long? last)
    {
        lock (_lock)
        {
            last = _stream.IsLive ? _stream.Last : null;
            return _stream.TryRead(after, into, max);
        }
    }

    /// <inheritdoc cref="RoomWindow.HasNoneFrom" />
    public bool HasNoneFrom(long seq, Predicate<RoomItem> fits)
    {
        lock (_lock) return _stream.HasNoneFrom(seq, fits);
    }

    /// <summary>The store went back: its followers must find out where they stand, and follow another relay.</summary>
    public void Outdate()
    {
        IsOutdated = true;
        TellAll();
    }

    /// <summary>Drops what this node remembers of users who were just erased.</summary>
    public void DropErased()
    {
        lock (_lock)
        {
            _stream.DropThrough(driver.Erasures.Concern);
            _frame = null;
        }
    }

    /// <inheritdoc cref="RoomWindow.TryPage" />
    public bool TryPage(long after, List<RoomItem> into, int max, long head)
    {
        lock (_lock) return _stream.TryPage(after, into, max, head);
    }

    /// <inheritdoc cref="RoomWindow.Preceded" />
    public void Preceded(IReadOnlyList<RoomItem> items)
    {
        lock (_lock)
        {
            _stream.Preceded(items);
            DropErasedAmong(items);
        }
    }

    /// <inheritdoc cref="RoomRelayDriver.ReadAsync" />
    public Task<IReadOnlyList<RoomItem>?> ReadAsync(long after, int limit) => driver.ReadAsync(Name, after, limit);

    void IEntityListener.Following(long head, int members)
    {
        _isAnswered = true;
        lock (_lock)
        {
            var isRenewal = _stream.IsLive;
            _stream.Following(head, members);
            Grown();
            if (isRenewal) return; // What it shows to be missing is told when it was read.
        }
        TellAll();
    }

    void IEntityListener.News(IReadOnlyList<RoomItem> items)
    {
        lock (_lock)
        {
            var before = _stream.Last;
            _stream.News(items);
            DropErasedAmong(items);
            Grown();
            _untold += _stream.Last - before;
            if (_stream.Last == before || _isResting) return;
            _isResting = true;
        }
        _ = TellAndRestAsync();
    }

    void IEntityListener.Typing(string user)
    {
        foreach (var group in _groupsCopy) group.Typing(user);
    }

    /// <summary>A message that committed just before its owner died must not wait for the next one.</summary>
    void IEntityListener.OwnerGone() => Subscribe();

    private string[] UsersOf(bool onlyWatching) => ConferenceKey.Is(Name)
        ? [.. _groupsCopy.SelectMany(group => group.Followers).Where(follower => follower.OnlyWatches == onlyWatching)
            .Select(follower => follower.User).OfType<string>().Distinct()]
        : [];

    private void Subscribe()
    {
        _isAnswered = false;
        Volatile.Write(ref _ticks, 0);
        driver.Subscribe(this);
        if (_isDead) driver.Unsubscribe(this); // The last follower went meanwhile, and its word may have come first.
    }

    /// <summary>Under the lock, for items that have just come in.</summary>
    private void DropErasedAmong(IReadOnlyList<RoomItem> items)
    {
        if (driver.Erasures.ConcernAny(items)) _stream.DropThrough(driver.Erasures.Concern);
    }

    /// <summary>Under the lock.</summary>
    private void Grown()
    {
        Volatile.Write(ref _newest, _stream.Last);
        if (!_stream.IsBehind || _isFilling || _isDead) return;
        _isFilling = true;
        _ = Task.Run(FillAsync);
    }

    /// <summary>What costs is the frame, hardly what is in it. So where many follow a room that brings several at a time, the next ones gather for a moment.</summary>
    private async Task TellAndRestAsync()
    {
        while (true)
        {
            long told;
            lock (_lock) (told, _untold, _isResting) = (_untold, 0, _untold > 0);
            if (told == 0) return;
            TellAll();
            if (told > 1 && _groupsCopy is [{ IsMany: true }, ..] or [_, _, ..]) await Task.Delay((int)Math.Min(RestMsMax, (told - 1) * RestMsEach)).ConfigureAwait(false);
        }
    }

    private void TellAll()
    {
        foreach (var group in _groupsCopy) group.Schedule();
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
        for (var pause = RetryAfter; ;)
        {
            IReadOnlyList<RoomItem>? items = null;
            try { items = await ReadAsync(Newest, FillItems).ConfigureAwait(false); }
            catch (Exception) { } // It was told; read again, as while the store is away.
            lock (_lock)
            {
                _stream.Filled(items ?? []);
                DropErasedAmong(items ?? []);
                Volatile.Write(ref _newest, _stream.Last);
                _isFilling = _stream.IsBehind && !_isDead && !IsOutdated;
                if (!_isFilling) break;
            }
            TellAll();
            if (items is { Count: > 0 })
            {
                pause = RetryAfter;
                continue;
            }
            await Task.Delay(pause).ConfigureAwait(false);
            pause = pause + pause < RetryAfterMax ? pause + pause : RetryAfterMax;
        }
        TellAll();
    }
}
