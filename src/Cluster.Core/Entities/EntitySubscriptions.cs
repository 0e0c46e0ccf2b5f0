using System.Collections.Immutable;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Who on this node follows which entity, and when that entity is asked again. Knows no clock; thread-safe.</summary>
/// <remarks>
/// Numbered batches show a lost notification, so renewals are only a safety net, and the more entities there are the rarer they get. They wait in a queue:
/// after a failover, entities that nobody calls must not hold up the others.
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
    private readonly Dictionary<string, Followed> _entities = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, Followed> _owners = [];
    private readonly Queue<Followed> _due = new();

    private double RenewAfterMs =>
        Math.Min(_entities.Count * RenewMsPerEntity, Math.Min(RenewAfterMax.TotalMilliseconds, passivateAfter.TotalMilliseconds / 2)) - RelayMs;

    /// <inheritdoc cref="IEntitySubscriptions.Follow" path="/summary" />
    public void Follow(string key, IEntityListener listener, long nowMs)
    {
        Followed? followed;
        lock (_lock)
        {
            if (!_entities.TryGetValue(key, out followed)) _entities[key] = followed = new Followed(key);
            if (!followed.Listeners.Contains(listener))
            {
                followed.Listeners = followed.Listeners.Add(listener);
            }
            else if (routes.UsesBatches && !listener.ReportsUsers)
            {
                if (followed.Peer is null || !followed.IsAnswered || nowMs - followed.AskedAtMs >= RenewAfterMs) Enqueue(followed);
                return;
            }
            (followed.AskedAtMs, followed.IsAnswered) = (nowMs, false);
        }
        if (routes.TrySend(new EntitySubscribe(key) { Attending = listener.Attending, Watching = listener.Watching }, nowMs)) return;
        lock (_lock) Enqueue(followed);
    }

    /// <summary>Returns the entity's actor where that is to be told itself that nobody follows it any more.</summary>
    public IActorRef? Unfollow(string key, IEntityListener listener, long nowMs)
    {
        Followed? followed;
        lock (_lock)
        {
            if (!_entities.TryGetValue(key, out followed)) return null;
            followed.Listeners = followed.Listeners.Remove(listener);
            if (followed.Listeners.Length > 0) return null;
            _entities.Remove(key);
            followed.IsDue = false;
            if (followed.Owner is not null) _owners.Remove(followed.Owner);
        }
        if (followed.Peer is not null) routes.TrySend(new EntitySubscribe(key, Stop: true), nowMs);
        return followed.Owner;
    }

    public ImmutableArray<IEntityListener> Of(string key)
    {
        lock (_lock) return _entities.TryGetValue(key, out var followed) ? followed.Listeners : [];
    }

    /// <summary>An entity has answered, in a batch or by itself. Returns the actor that answered before, where that is another one.</summary>
    public IActorRef? Answered(EntitySubscribed answer, PeerNode? peer, IActorRef? owner)
    {
        IActorRef? former;
        ImmutableArray<IEntityListener> listeners;
        lock (_lock)
        {
            if (!_entities.TryGetValue(answer.Key, out var followed)) return null;
            former = followed.Owner is { } known && !known.Equals(owner) ? known : null;
            if (former is not null) _owners.Remove(former);
            if (owner is not null) _owners[owner] = followed;
            (followed.Owner, followed.Peer, followed.IsAnswered, listeners) = (owner, peer, true, followed.Listeners);
        }
        foreach (var listener in listeners) listener.Subscribed(answer.Head, answer.Count);
        return former;
    }

    /// <summary>An entity's actor has ended.</summary>
    public void Gone(IActorRef owner) => Lose(() => _owners.Remove(owner, out var followed) ? [followed] : []);

    /// <summary>An entity on that node has ended the subscription.</summary>
    public void Gone(string key, PeerNode peer) => Lose(() => _entities.TryGetValue(key, out var followed) && followed.Peer == peer ? [followed] : []);

    /// <summary>A node has ended, or one of its batches is lost.</summary>
    public void Gone(PeerNode peer) => Lose(() => [.. _entities.Values.Where(followed => followed.Peer == peer)]);

    /// <summary>The entity's subscription if it waits in the queue, from which it is taken.</summary>
    public EntitySubscribe? TakeDue(string key, long nowMs)
    {
        lock (_lock) return _entities.TryGetValue(key, out var followed) ? Take(followed, nowMs) : null;
    }

    /// <summary>Asks at most so many entities of the queue.</summary>
    public void AskSome(int most, long nowMs)
    {
        int left;
        lock (_lock) left = _due.Count;
        for (; left > 0 && most > 0; left--)
        {
            Followed? followed;
            EntitySubscribe? listen;
            bool wasUnanswered;
            lock (_lock)
            {
                if (!_due.TryDequeue(out followed)) return;
                wasUnanswered = !followed.IsAnswered && nowMs - followed.AskedAtMs >= UnansweredAfterMs;
                listen = Take(followed, nowMs);
            }
            if (listen is null) continue;
            if (routes.TrySend(listen, nowMs, wasUnanswered)) most--;
            else lock (_lock) Enqueue(followed);
        }
    }

    private static EntitySubscribe? Take(Followed followed, long nowMs)
    {
        if (!followed.IsDue) return null;
        (followed.IsDue, followed.IsAnswered, followed.AskedAtMs) = (false, false, nowMs);
        return new EntitySubscribe(followed.Key);
    }

    private void Enqueue(Followed followed)
    {
        if (followed.IsDue || followed.Listeners.IsEmpty) return;
        followed.IsDue = true;
        _due.Enqueue(followed);
    }

    private void Lose(Func<Followed[]> find)
    {
        Followed[] lost;
        lock (_lock)
        {
            lost = find();
            foreach (var followed in lost) (followed.Owner, followed.Peer) = (null, null);
        }
        foreach (var listener in lost.SelectMany(followed => followed.Listeners)) listener.OwnerGone();
    }

    private sealed class Followed(string key)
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
