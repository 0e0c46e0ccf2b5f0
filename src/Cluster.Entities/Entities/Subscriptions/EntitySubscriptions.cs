using System.Collections.Immutable;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>
/// Tracks which listeners on this node subscribe to which entity, and when each subscription is renewed. The caller
/// supplies the time. Thread-safe.
/// </summary>
/// <remarks>
/// A lost notification is normally detected by a gap in the numbers of batches. So renewals are only a fallback, and
/// become rarer as the number of entities grows. Renewals wait in a queue and are sent at a limited rate. Otherwise,
/// after a failover, they would make all entities recover at once, and delay those that have pending calls.
/// </remarks>
/// <param name="routes">Sends the subscription requests.</param>
/// <param name="passivateAfter">The idle time after which an entity stops.</param>
internal sealed class EntitySubscriptions(ShardRoutes routes, TimeSpan passivateAfter)
{
    /// <summary>The longest interval between two renewals of a subscription.</summary>
    public static readonly TimeSpan RenewAfterMax = TimeSpan.FromSeconds(20);

    /// <summary>
    /// The renewal interval grows by this much for each subscribed entity, up to <see cref="RenewAfterMax"/>.
    /// </summary>
    private const int RenewMsPerEntity = 50;

    /// <summary>If a subscription is not acknowledged within this time, its entity's shard is located again.</summary>
    private const int UnansweredAfterMs = 900;

    /// <summary>Fanouts request a renewal every 2 s, so a renewal may be sent that much later than it is due.</summary>
    private const int FanoutRenewalMs = 2_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Subscription> _entities = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, Subscription> _owners = [];
    private readonly Queue<Subscription> _due = new();

    /// <summary>Whether renewals are waiting for <see cref="SendRenewals"/>.</summary>
    public bool HasDue
    {
        get
        {
            lock (_lock)
                return _due.Count > 0;
        }
    }

    /// <summary>
    /// The time after which a renewal is due. It stays below half of the passivation time, so that renewals keep an
    /// entity with subscribers from being stopped as idle.
    /// </summary>
    private double RenewAfterMs =>
        Math.Min(
            _entities.Count * RenewMsPerEntity,
            Math.Min(RenewAfterMax.TotalMilliseconds, passivateAfter.TotalMilliseconds / 2)
        ) - FanoutRenewalMs;

    /// <inheritdoc cref="IEntitySubscriptions.Subscribe" path="/summary" />
    public void Subscribe(string key, IEntityListener listener, long nowMs)
    {
        Subscription? subscription;
        lock (_lock)
        {
            if (!_entities.TryGetValue(key, out subscription))
                _entities[key] = subscription = new Subscription(key);
            if (!subscription.Listeners.Contains(listener))
            {
                subscription.Listeners = subscription.Listeners.Add(listener);
            }
            else if (routes.UsesBatches && !listener.ReportsUsers)
            {
                if (NeedsRenewal(subscription, nowMs))
                    Enqueue(subscription);
                return;
            }
            subscription.AskedAtMs = nowMs;
            subscription.IsAcknowledged = false;
        }
        var request = new EntitySubscribe(key)
        {
            UsersRemovedOnDisconnect = listener.UsersRemovedOnDisconnect,
            UsersKeptPresent = listener.UsersKeptPresent,
        };
        if (routes.TrySend(request, nowMs))
            return;
        lock (_lock)
            Enqueue(subscription);
    }

    /// <summary>
    /// Removes a listener. If it was the last one and the entity replies without batches, returns the entity's actor,
    /// which the caller must unsubscribe from. Otherwise returns null.
    /// </summary>
    public IActorRef? Unsubscribe(string key, IEntityListener listener, long nowMs)
    {
        Subscription? subscription;
        lock (_lock)
        {
            if (!_entities.TryGetValue(key, out subscription))
                return null;
            subscription.Listeners = subscription.Listeners.Remove(listener);
            if (subscription.Listeners.Length > 0)
                return null;
            _entities.Remove(key);
            subscription.IsDue = false;
            if (subscription.Owner is not null)
                _owners.Remove(subscription.Owner);
        }
        if (subscription.Peer is not null)
            routes.TrySend(new EntitySubscribe(key, Stop: true), nowMs);
        return subscription.Owner;
    }

    /// <summary>Returns the listeners of an entity.</summary>
    public ImmutableArray<IEntityListener> ListenersOf(string key)
    {
        lock (_lock)
            return _entities.TryGetValue(key, out var subscription) ? subscription.Listeners : [];
    }

    /// <summary>
    /// Records that an entity has acknowledged a subscription, in a batch or directly. Returns the actor that
    /// acknowledged it before, if that was a different one; otherwise null.
    /// </summary>
    public IActorRef? OnAcknowledged(EntitySubscribed reply, PeerNode? peer, IActorRef? owner)
    {
        IActorRef? previousOwner;
        ImmutableArray<IEntityListener> listeners;
        lock (_lock)
        {
            if (!_entities.TryGetValue(reply.Key, out var subscription))
                return null;
            previousOwner = subscription.Owner is { } known && !known.Equals(owner) ? known : null;
            if (previousOwner is not null)
                _owners.Remove(previousOwner);
            if (owner is not null)
                _owners[owner] = subscription;
            subscription.Owner = owner;
            subscription.Peer = peer;
            subscription.IsAcknowledged = true;
            listeners = subscription.Listeners;
        }
        foreach (var listener in listeners)
            listener.OnSubscribed(reply.Head, reply.Count);
        return previousOwner;
    }

    /// <summary>Notifies the listeners that an entity's actor has stopped.</summary>
    public void OnSubscriptionLost(IActorRef owner) =>
        NotifyOwnerLost(() => _owners.Remove(owner, out var subscription) ? [subscription] : []);

    /// <summary>Notifies the listeners that an entity on that node has ended the subscription.</summary>
    public void OnSubscriptionLost(string key, PeerNode peer) =>
        NotifyOwnerLost(() =>
            _entities.TryGetValue(key, out var subscription) && subscription.Peer == peer ? [subscription] : []
        );

    /// <summary>
    /// Notifies the listeners of all entities on a node that has stopped, or from which a batch was lost.
    /// </summary>
    public void OnSubscriptionLost(PeerNode peer) =>
        NotifyOwnerLost(() => [.. _entities.Values.Where(subscription => subscription.Peer == peer)]);

    /// <summary>Takes an entity's renewal out of the queue, and returns its request; null if none is queued.</summary>
    public EntitySubscribe? TakeDue(string key, long nowMs)
    {
        lock (_lock)
            return _entities.TryGetValue(key, out var subscription) ? Take(subscription, nowMs) : null;
    }

    /// <summary>Sends at most <paramref name="limit"/> of the queued renewals.</summary>
    public void SendRenewals(int limit, long nowMs)
    {
        int left;
        lock (_lock)
            left = _due.Count;
        for (; left > 0 && limit > 0; left--)
        {
            Subscription? subscription;
            EntitySubscribe? request;
            bool wasUnanswered;
            lock (_lock)
            {
                if (!_due.TryDequeue(out subscription))
                    return;
                wasUnanswered = !subscription.IsAcknowledged && nowMs - subscription.AskedAtMs >= UnansweredAfterMs;
                request = Take(subscription, nowMs);
            }
            if (request is null)
                continue;
            if (routes.TrySend(request, nowMs, wasUnanswered))
                limit--;
            else
                lock (_lock)
                    Enqueue(subscription);
        }
    }

    private bool NeedsRenewal(Subscription subscription, long nowMs) =>
        subscription.Peer is null || !subscription.IsAcknowledged || nowMs - subscription.AskedAtMs >= RenewAfterMs;

    private static EntitySubscribe? Take(Subscription subscription, long nowMs)
    {
        if (!subscription.IsDue)
            return null;
        subscription.IsDue = false;
        subscription.IsAcknowledged = false;
        subscription.AskedAtMs = nowMs;
        return new EntitySubscribe(subscription.Key);
    }

    private void Enqueue(Subscription subscription)
    {
        if (subscription.IsDue || subscription.Listeners.IsEmpty)
            return;
        subscription.IsDue = true;
        _due.Enqueue(subscription);
    }

    private void NotifyOwnerLost(Func<Subscription[]> find)
    {
        Subscription[] lost;
        lock (_lock)
        {
            lost = find();
            foreach (var subscription in lost)
            {
                subscription.Owner = null;
                subscription.Peer = null;
            }
        }
        foreach (var listener in lost.SelectMany(subscription => subscription.Listeners))
            listener.OnSubscriptionLost();
    }

    private sealed class Subscription(string key)
    {
        public string Key => key;

        public ImmutableArray<IEntityListener> Listeners { get; set; } = [];

        /// <summary>The entity's actor if it replies directly; otherwise null.</summary>
        public IActorRef? Owner { get; set; }

        /// <summary>The entity's node if it replies in batches; otherwise null.</summary>
        public PeerNode? Peer { get; set; }

        /// <summary>When the subscription was last requested or renewed.</summary>
        public long AskedAtMs { get; set; }

        public bool IsAcknowledged { get; set; }

        /// <summary>Whether a renewal is waiting in the queue.</summary>
        public bool IsDue { get; set; }
    }
}
