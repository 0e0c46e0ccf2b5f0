using System.Collections.Immutable;
using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>One room as this node follows it, with what only rooms have: erasure, expiry, typing and shared frames. Thread-safe.</summary>
internal sealed class RoomRelay(string key, RoomRelays driver, RoomWindow window)
    : EntityRelay<RoomItem>(key, driver, window)
{
    private readonly RoomRelays _driver = driver;
    private readonly RoomWindow _window = window;
    private volatile RoomFrame? _frame;

    /// <summary>The frame that was made last.</summary>
    public RoomFrame? Frame => _frame;

    /// <inheritdoc cref="RelayDrafts.All" />
    public ImmutableDictionary<long, RelayedDraft> Drafts => _window.Drafts.All;

    public override int Revision => _driver.Erasures.Count;

    public override bool ReportsUsers => RoomTraits.Of(Key).HasAttendance;

    public override IReadOnlyCollection<string> Attending => UsersOf(onlyWatching: false);

    public override IReadOnlyCollection<string> Watching => UsersOf(onlyWatching: true);

    private IEnumerable<IRoomSubscriber> RoomSubscribers => Subscribers.OfType<IRoomSubscriber>();

    /// <summary>Offers the other subscribers a frame that was made of these items.</summary>
    public void Share(RoomFrame frame, IReadOnlyList<RoomItem> items)
    {
        // In this order, so that either this check or an erasure that runs meanwhile takes it back.
        Interlocked.Exchange(ref _frame, frame);
        if (_driver.Erasures.ConcernAny(items))
            _frame = null;
    }

    public override void Tick(int entities)
    {
        lock (Lock)
        {
            if (_window.Expire(_driver.OldestUnixMs))
                _frame = null;
            _window.Drafts.MayAskAgain();
        }

        base.Tick(entities);
    }

    /// <inheritdoc cref="RoomWindow.HasNoneFrom" />
    public bool HasNoneFrom(long seq, Predicate<RoomItem> fits)
    {
        lock (Lock)
            return _window.HasNoneFrom(seq, fits);
    }

    /// <summary>Drops what this node remembers of users who were just erased.</summary>
    public void DropErased()
    {
        lock (Lock)
        {
            _window.DropThrough(_driver.Erasures.Concern);
            _frame = null;
        }
    }

    /// <inheritdoc cref="RoomWindow.TryPage" />
    public bool TryPage(long after, List<RoomItem> into, int max, long head)
    {
        lock (Lock)
            return _window.TryPage(after, into, max, head);
    }

    /// <inheritdoc cref="RoomWindow.Preceded" />
    public void Preceded(IReadOnlyList<RoomItem> items)
    {
        lock (Lock)
        {
            _window.Preceded(items);
            Received(items);
        }
    }

    public override void Signalled(IEntitySignal signal)
    {
        if (signal is DraftChanged change)
            Take(change);
        if (signal is not RoomTyping typing)
            return;
        foreach (var subscriber in RoomSubscribers)
            subscriber.Typing(typing.User);
    }

    protected override void Received(IReadOnlyList<EntityItem> items)
    {
        if (_driver.Erasures.ConcernAny(items))
            _window.DropThrough(_driver.Erasures.Concern);
    }

    private void Take(DraftChanged change)
    {
        var before = Drafts;
        bool isTaken;
        lock (Lock)
            isTaken = _window.Drafts.TryTake(change);
        if (!isTaken)
            _driver.AskForDraft(Key, change.Of);
        if (Drafts == before)
            return;
        foreach (var subscriber in RoomSubscribers)
            subscriber.DraftsChanged();
    }

    private string[] UsersOf(bool onlyWatching) =>
        ReportsUsers
            ?
            [
                .. RoomSubscribers
                    .Where(subscriber => subscriber.OnlyWatches == onlyWatching)
                    .Select(subscriber => subscriber.User)
                    .OfType<string>()
                    .Distinct(),
            ]
            : [];
}
