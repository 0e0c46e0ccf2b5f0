using System.Collections.Concurrent;
using ActorCluster.Common;

namespace ActorCluster.Entities;

/// <summary>The relays of all entities of one family that have subscribers on this node. Thread-safe.</summary>
internal abstract class EntityRelays<TItem> : IDisposable
    where TItem : EntityItem
{
    private const int FaultsReportedMax = 1_000;

    private static readonly TimeSpan s_tickEvery = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<string, byte> _faultsReported = new(StringComparer.Ordinal);
    private readonly Action<string> _reportFault;
    private readonly Timer _timer;

    /// <param name="subscriptions">Reaches the entities.</param>
    /// <param name="reportFault">Called once for each reason why events cannot be read, such as that a newer release wrote one.</param>
    protected EntityRelays(IEntitySubscriptions subscriptions, Action<string> reportFault)
    {
        Subscriptions = subscriptions;
        _reportFault = reportFault;
        subscriptions.WentBack += OutdateAll;
        _timer = new Timer(_ => Tick(), null, Beat.Until(s_tickEvery), s_tickEvery);
    }

    public IEntitySubscriptions Subscriptions { get; }

    protected ConcurrentDictionary<string, EntityRelay<TItem>> Relays { get; } = new(StringComparer.Ordinal);

    /// <summary>The subscriber is woken whenever there may be something to read, until it is removed from the relay.</summary>
    public EntityRelay<TItem> Subscribe(string key, IRelaySubscriber subscriber)
    {
        while (true)
        {
            var relay = Relays.GetOrAdd(key, static (key, relays) => relays.NewRelay(key), this);
            if (relay.Add(subscriber))
                return relay;
        }
    }

    /// <summary>Reads events after a sequence number from the journal; null while the database is unavailable.</summary>
    /// <exception cref="InvalidDataException">This release does not know one of them. The message names the fix.</exception>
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
            if (_faultsReported.Count < FaultsReportedMax && _faultsReported.TryAdd(cause.Message, 0))
                _reportFault(cause.Message);
            throw;
        }
    }

    /// <inheritdoc cref="StreamRewind.FindAsync" path="/summary" />
    /// <exception cref="HostException">The database does not answer.</exception>
    public Task<long> SharedAsync(string key, long after, long at, StreamBounds bounds) =>
        StreamRewind.FindAsync(after, at, bounds, async seq =>
        {
            var page = await PageAsync(key, seq - 1, 1, seq).ConfigureAwait(false)
                ?? throw new HostException(HostFailure.StoreUnavailable, "The database is unavailable.");
            return page is [var item] && item.Seq == seq ? item.AtUnixMs : null;
        });

    /// <summary>As <see cref="ReadAsync"/>, but an override may take the events from memory.</summary>
    /// <param name="key">The entity's.</param>
    /// <param name="after">The sequence number before the first event.</param>
    /// <param name="limit">At most so many events.</param>
    /// <param name="head">The newest event that the entity has named to the reader. The page must not end before it.</param>
    public virtual Task<IReadOnlyList<TItem>?> PageAsync(string key, long after, int limit, long head) =>
        ReadAsync(key, after, limit);

    /// <summary>Asks the entity where its whole stream ends.</summary>
    /// <exception cref="HostException">There was no answer.</exception>
    public abstract Task<StreamBounds> BoundsAsync(string key);

    public void Forget(EntityRelay<TItem> relay) => Relays.TryRemove(KeyValuePair.Create(relay.Key, relay));

    public virtual void Dispose()
    {
        Subscriptions.WentBack -= OutdateAll;
        _timer.Dispose();
    }

    protected abstract Task<IReadOnlyList<TItem>?> ReadJournalAsync(string key, long after, int limit);

    protected virtual EntityRelay<TItem> NewRelay(string key) => new(key, this, new EventWindow<TItem>());

    protected virtual void Tick()
    {
        var count = Relays.Count;
        foreach (var (_, relay) in Relays)
            relay.Tick(count);
    }

    private void OutdateAll()
    {
        foreach (var (_, relay) in Relays)
        {
            Forget(relay);
            relay.Outdate();
        }
    }
}
