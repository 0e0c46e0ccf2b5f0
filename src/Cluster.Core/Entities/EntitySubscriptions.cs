using System.Collections.Immutable;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Who on this node follows which entity, and when that entity is asked again. Knows no clock; thread-safe.</summary>
/// <remarks>
/// Numbered batches show a lost notification, so renewals are only a safety net, and the more entities there are the rarer they
/// get. They wait in a queue: after a failover, entities that nobody calls must not hold up the others.
/// </remarks>
/// <param name="routes">Sends.</param>
/// <param name="passivateAfter">An entity that is not asked for so long stops.</param>
internal sealed class EntitySubscriptions(ShardRoutes routes, TimeSpan passivateAfter)
{
    public static readonly TimeSpan RenewAfterMax = TimeSpan.FromSeconds(20);

    private const int RenewMsPerEntity = 50;
    private const int UnansweredAfterMs = 900;

    /// <summary>Relays ask every 2 s, so a renewal may be that much later than it is due.</summary>
    private const int RelayMs = 2_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Subscription> _entities = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, Subscription> _owners = [];
    private readonly Queue<Subscription> _due = new();

    /// <summary>Some wait for <see cref="AskSome"/>.</summary>
    public bool HasDue
    {
        get
        {
            lock (_lock)
                return _due.Count > 0;
        }
    }

    private double RenewAfterMs =>
        Math.Min(
            _entities.Count * RenewMsPerEntity,
            Math.Min(RenewAfterMax.TotalMilliseconds, passivateAfter.TotalMilliseconds / 2)
        ) - RelayMs;

    /// <inheritdoc cref="IEntitySubscriptions.Follow" path="/summary" />
    public void Follow(string key, IEntityListener listener, long nowMs)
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
                if (
                    subscription.Peer is null
                    || !subscription.IsAnswered
                    || nowMs - subscription.AskedAtMs >= RenewAfterMs
                )
                    Enqueue(subscription);
                return;
            }
            (subscription.AskedAtMs, subscription.IsAnswered) = (nowMs, false);
        }
        if (
            routes.TrySend(
                new EntitySubscribe(key) { Attending = listener.Attending, Watching = listener.Watching },
                nowMs
            )
        )
            return;
        lock (_lock)
            Enqueue(subscription);
    }

    /// <summary>Returns the entity's actor where that is to be told itself that nobody follows it any more.</summary>
    public IActorRef? Unfollow(string key, IEntityListener listener, long nowMs)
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

    public ImmutableArray<IEntityListener> Of(string key)
    {
        lock (_lock)
            return _entities.TryGetValue(key, out var subscription) ? subscription.Listeners : [];
    }

    /// <summary>
    /// An entity has answered, in a batch or by itself. Returns the actor that answered before, where that is another one.
    /// </summary>
    public IActorRef? Answered(EntitySubscribed answer, PeerNode? peer, IActorRef? owner)
    {
        IActorRef? former;
        ImmutableArray<IEntityListener> listeners;
        lock (_lock)
        {
            if (!_entities.TryGetValue(answer.Key, out var subscription))
                return null;
            former = subscription.Owner is { } known && !known.Equals(owner) ? known : null;
            if (former is not null)
                _owners.Remove(former);
            if (owner is not null)
                _owners[owner] = subscription;
            (subscription.Owner, subscription.Peer, subscription.IsAnswered, listeners) = (
                owner,
                peer,
                true,
                subscription.Listeners
            );
        }
        foreach (var listener in listeners)
            listener.Subscribed(answer.Head, answer.Count);
        return former;
    }

    /// <summary>An entity's actor has ended.</summary>
    public void Gone(IActorRef owner) => Lose(() => _owners.Remove(owner, out var subscription) ? [subscription] : []);

    /// <summary>An entity on that node has ended the subscription.</summary>
    public void Gone(string key, PeerNode peer) =>
        Lose(() => _entities.TryGetValue(key, out var subscription) && subscription.Peer == peer ? [subscription] : []);

    /// <summary>A node has ended, or one of its batches is lost.</summary>
    public void Gone(PeerNode peer) =>
        Lose(() => [.. _entities.Values.Where(subscription => subscription.Peer == peer)]);

    /// <summary>The entity's subscription if it waits in the queue, from which it is taken.</summary>
    public EntitySubscribe? TakeDue(string key, long nowMs)
    {
        lock (_lock)
            return _entities.TryGetValue(key, out var subscription) ? Take(subscription, nowMs) : null;
    }

    /// <summary>Asks at most so many entities of the queue.</summary>
    public void AskSome(int most, long nowMs)
    {
        int left;
        lock (_lock)
            left = _due.Count;
        for (; left > 0 && most > 0; left--)
        {
            Subscription? subscription;
            EntitySubscribe? listen;
            bool wasUnanswered;
            lock (_lock)
            {
                if (!_due.TryDequeue(out subscription))
                    return;
                wasUnanswered = !subscription.IsAnswered && nowMs - subscription.AskedAtMs >= UnansweredAfterMs;
                listen = Take(subscription, nowMs);
            }
            if (listen is null)
                continue;
            if (routes.TrySend(listen, nowMs, wasUnanswered))
                most--;
            else
                lock (_lock)
                    Enqueue(subscription);
        }
    }

    private static EntitySubscribe? Take(Subscription subscription, long nowMs)
    {
        if (!subscription.IsDue)
            return null;
        (subscription.IsDue, subscription.IsAnswered, subscription.AskedAtMs) = (false, false, nowMs);
        return new EntitySubscribe(subscription.Key);
    }

    private void Enqueue(Subscription subscription)
    {
        if (subscription.IsDue || subscription.Listeners.IsEmpty)
            return;
        subscription.IsDue = true;
        _due.Enqueue(subscription);
    }

    private void Lose(Func<Subscription[]> find)
    {
        Subscription[] lost;
        lock (_lock)
        {
            lost = find();
            foreach (var subscription in lost)
                (subscription.Owner, subscription.Peer) = (null, null);
        }
        foreach (var listener in lost.SelectMany(subscription => subscription.Listeners))
            listener.OwnerGone();
    }

    private sealed class Subscription(string key)
    {
        public string Key => key;

        public ImmutableArray<IEntityListener> Listeners { get; set; } = [];

        /// <summary>The entity's actor, if it answers by itself.</summary>
        public IActorRef? Owner { get; set; }

        /// <summary>Its node, if it answers in a batch.</summary>
        public PeerNode? Peer { get; set; }

        public long AskedAtMs { get; set; }

        public bool IsAnswered { get; set; }

        public bool IsDue { get; set; }
    }
}
