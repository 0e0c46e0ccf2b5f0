using System.Collections.Concurrent;
using ActorCluster.Common;

namespace ActorCluster.Entities;

/// <summary>
/// The fanouts of one family of entities, such as all rooms: one <see cref="EntityFanout{TItem}"/> for each entity that
/// has subscribers on this node. Thread-safe.
/// </summary>
internal abstract class EntityFanouts<TItem> : IDisposable
    where TItem : EntityItem
{
    private const int ReportedErrorsMax = 1_000;
    private const int TicksPerRenewal = 8;

    private static readonly TimeSpan s_tickEvery = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<string, byte> _reportedErrors = new(StringComparer.Ordinal);
    private readonly Action<string> _reportError;
    private readonly ConcurrentQueue<EntityFanout<TItem>> _nextTick = new();
    private readonly Timer _timer;
    private int _ticks;
    private int _count;

    /// <param name="subscriptions">Subscribes to the entities.</param>
    /// <param name="reportError">
    /// Called once for each distinct error in reading events, such as an event that a newer release wrote.
    /// </param>
    protected EntityFanouts(IEntitySubscriptions subscriptions, Action<string> reportError)
    {
        Subscriptions = subscriptions;
        _reportError = reportError;
        subscriptions.CommitsLost += InvalidateAll;
        _timer = new Timer(_ => Tick(), null, TimerAlignment.UntilNextTick(s_tickEvery), s_tickEvery);
    }

    public IEntitySubscriptions Subscriptions { get; }

    protected ConcurrentDictionary<string, EntityFanout<TItem>> Fanouts { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Adds a subscriber to an entity's fanout. It must then read once by itself, and is woken whenever there may be
    /// more, until it is removed.
    /// </summary>
    public EntityFanout<TItem> Subscribe(string key, IFanoutSubscriber subscriber)
    {
        while (true)
        {
            var fanout = Fanouts.GetOrAdd(key, static (key, fanouts) => fanouts.NewFanout(key), this);
            if (fanout.Add(subscriber))
                return fanout;
        }
    }

    /// <summary>
    /// Reads the events after a sequence number from the journal. Returns null while the database is unavailable.
    /// </summary>
    /// <exception cref="InvalidDataException">
    /// This release does not know one of the events. The message names the fix.
    /// </exception>
    public async Task<IReadOnlyList<TItem>?> ReadAsync(string key, long after, int limit)
    {
        if (after >= long.MaxValue - 1)
            return []; // The next number would overflow.
        try
        {
            return await ReadJournalAsync(key, after, limit).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (_reportedErrors.Count < ReportedErrorsMax && _reportedErrors.TryAdd(cause.Message, 0))
                _reportError(cause.Message);
            throw;
        }
    }

    /// <inheritdoc cref="StreamRewind.FindAsync" path="/summary" />
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    public Task<long> FindLastCommonEventAsync(string key, long after, long at, StreamBounds bounds) =>
        StreamRewind.FindAsync(after, at, bounds, seq => ReadTimeAsync(key, seq));

    /// <summary>Returns the time by which a cursor is recognized after a rollback; 0 if it has no event.</summary>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    public async Task<long> TimeOfCursorAsync(string key, long cursor)
    {
        try
        {
            return cursor == 0 ? 0 : await ReadTimeAsync(key, cursor).ConfigureAwait(false) ?? 0;
        }
        catch (InvalidDataException)
        {
            return 0; // A reader may begin after a damaged event. Those that need it get the error.
        }
    }

    /// <summary>Reads a page like <see cref="ReadAsync"/>, but an override may take the events from memory.</summary>
    /// <param name="key">The entity's key.</param>
    /// <param name="after">The sequence number before the first event.</param>
    /// <param name="limit">The maximum number of events.</param>
    /// <param name="head">
    /// The newest event that the entity has reported to the reader. A short page must not end before it.
    /// </param>
    public virtual Task<IReadOnlyList<TItem>?> PageAsync(string key, long after, int limit, long head) =>
        ReadAsync(key, after, limit);

    /// <summary>Asks the entity for the bounds of its whole event stream.</summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public abstract Task<StreamBounds> BoundsAsync(string key);

    public void AddToNextTick(EntityFanout<TItem> fanout) => _nextTick.Enqueue(fanout);

    public void Forget(EntityFanout<TItem> fanout) => Fanouts.TryRemove(KeyValuePair.Create(fanout.Key, fanout));

    public virtual void Dispose()
    {
        Subscriptions.CommitsLost -= InvalidateAll;
        _timer.Dispose();
    }

    protected abstract Task<IReadOnlyList<TItem>?> ReadJournalAsync(string key, long after, int limit);

    protected virtual EntityFanout<TItem> NewFanout(string key) => new(key, this, new EventWindow<TItem>());

    protected virtual void Tick()
    {
        for (var left = _nextTick.Count; left > 0 && _nextTick.TryDequeue(out var fanout); left--)
            fanout.Tick(_count);
        if (Interlocked.Increment(ref _ticks) % TicksPerRenewal != 0)
            return;
        _count = Fanouts.Count;
        foreach (var (_, fanout) in Fanouts)
            fanout.Renew();
    }

    private void InvalidateAll()
    {
        foreach (var (_, fanout) in Fanouts)
        {
            Forget(fanout);
            fanout.Invalidate();
        }
    }

    private async Task<long?> ReadTimeAsync(string key, long seq)
    {
        var page = await PageAsync(key, seq - 1, 1, seq).ConfigureAwait(false)
            ?? throw new CallFailedException(CallFailure.StoreUnavailable, "The database is unavailable.");
        return page is [var item] && item.Seq == seq ? item.AtUnixMs : null;
    }
}
