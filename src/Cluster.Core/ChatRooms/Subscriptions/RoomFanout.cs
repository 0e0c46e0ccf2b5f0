using System.Collections.Immutable;
using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The fanout of one room on this node: a single subscription and a cache of recent events, which all local subscribers
/// share. It adds erasure, expiry, typing, drafts and shared frames to its base class. Thread-safe.
/// </summary>
internal sealed class RoomFanout(string key, RoomFanouts fanouts, RoomWindow window)
    : EntityFanout<RoomItem>(key, fanouts, window)
{
    private readonly RoomFanouts _fanouts = fanouts;
    private readonly RoomWindow _window = window;
    private volatile RoomFrame? _frame;

    /// <summary>The frame that a subscriber encoded last, for the others to reuse; null for none.</summary>
    public RoomFrame? Frame => _frame;

    /// <inheritdoc cref="FanoutDrafts.All" />
    public ImmutableDictionary<long, FanoutDraft> Drafts => _window.Drafts.All;

    public override int Revision => _fanouts.Erasures.Count;

    public override bool ReportsUsers => RoomTraits.Of(Key).HasAttendance;

    public override IReadOnlyCollection<string> UsersRemovedOnDisconnect => UsersOf(onlyWatching: false);

    public override IReadOnlyCollection<string> UsersKeptPresent => UsersOf(onlyWatching: true);

    private IEnumerable<IRoomSubscriber> RoomSubscribers => Subscribers.OfType<IRoomSubscriber>();

    /// <summary>Offers the other subscribers a frame that encodes these events.</summary>
    public void Share(RoomFrame frame, IReadOnlyList<RoomItem> items)
    {
        // Publish first and check afterwards, so that either this check or a concurrent erasure withdraws the frame.
        Interlocked.Exchange(ref _frame, frame);
        if (_fanouts.Erasures.AffectsAny(items))
            _frame = null;
    }

    public override void Tick(int entities)
    {
        base.Tick(entities);
        lock (Lock)
            _window.Drafts.ResetRequests();
    }

    /// <summary>Drops the cached events that are older than a time.</summary>
    public void Expire(long oldestUnixMs)
    {
        lock (Lock)
        {
            if (_window.Expire(oldestUnixMs))
                _frame = null;
        }
    }

    /// <inheritdoc cref="RoomWindow.HasNoneFrom" />
    public bool HasNoneFrom(long seq, Predicate<RoomItem> matches)
    {
        lock (Lock)
            return _window.HasNoneFrom(seq, matches);
    }

    /// <summary>Drops the cached events and the shared frame that may contain data of recently erased users.</summary>
    public void DropErased()
    {
        lock (Lock)
        {
            _window.DropThrough(_fanouts.Erasures.Affects);
            _frame = null;
        }
    }

    /// <inheritdoc cref="RoomWindow.TryPage" />
    public bool TryPage(long after, List<RoomItem> into, int max, long head)
    {
        lock (Lock)
            return _window.TryPage(after, into, max, head);
    }

    /// <inheritdoc cref="RoomWindow.Prepend" />
    public void Prepend(IReadOnlyList<RoomItem> items)
    {
        lock (Lock)
        {
            _window.Prepend(items);
            OnItemsReceived(items);
        }
    }

    public override void OnSignal(IEntitySignal signal)
    {
        if (signal is DraftChanged change)
            ApplyDraftChange(change);
        else if (signal is RoomTyping typing)
            foreach (var subscriber in RoomSubscribers)
                subscriber.Typing(typing.User);
        else if (signal is RoomReceipt receipt)
            foreach (var subscriber in RoomSubscribers)
                subscriber.OnReceipt(receipt);
    }

    protected override void OnItemsReceived(IReadOnlyList<EntityItem> items)
    {
        base.OnItemsReceived(items);
        if (_fanouts.Erasures.AffectsAny(items))
            _window.DropThrough(_fanouts.Erasures.Affects);
    }

    private void ApplyDraftChange(DraftChanged change)
    {
        var before = Drafts;
        bool isApplied;
        lock (Lock)
            isApplied = _window.Drafts.TryApply(change);
        if (!isApplied)
        {
            _fanouts.AskForDraft(Key, change.MessageSeq);
            RequestTick();
        }
        if (Drafts == before)
            return;
        foreach (var subscriber in RoomSubscribers)
            subscriber.DraftsChanged();
    }

    private string[] UsersOf(bool onlyWatching)
    {
        if (!ReportsUsers)
            return [];
        return
        [
            .. RoomSubscribers
                .Where(subscriber => subscriber.OnlyWatches == onlyWatching)
                .Select(subscriber => subscriber.User)
                .OfType<string>()
                .Distinct(),
        ];
    }
}
