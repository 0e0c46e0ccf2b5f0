using System.Collections.Immutable;
using ActorCluster.Rooms;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Who on this node follows which room, and when that room is asked again. Knows no clock; thread-safe.</summary>
/// <remarks>
/// Numbered mail shows a lost notification, so renewals are only a safety net, and the more rooms there are the rarer they get. They wait in a queue:
/// after a failover, rooms that nobody calls must not hold up the others.
/// </remarks>
/// <param name="routes">Sends.</param>
/// <param name="passivateAfter">A room that is not asked for so long stops.</param>
internal sealed class EntitySubscriptions(ShardRoutes routes, TimeSpan passivateAfter)
{
    public static readonly TimeSpan RenewAfterMax = TimeSpan.FromSeconds(20);

    private const int RenewMsPerRoom = 50;
    private const int UnansweredAfterMs = 900;

    /// <summary>Relays ask every 2 s, so a renewal may be that much later than it is due.</summary>
    private const int RelayMs = 2_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Followed> _rooms = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, Followed> _owners = [];
    private readonly Queue<Followed> _due = new();

    private double RenewAfterMs =>
        Math.Min(_rooms.Count * RenewMsPerRoom, Math.Min(RenewAfterMax.TotalMilliseconds, passivateAfter.TotalMilliseconds / 2)) - RelayMs;

    /// <inheritdoc cref="IRoomHost.Follow" path="/summary" />
    public void Follow(string room, IEntityListener listener, long nowMs)
    {
        Followed? followed;
        lock (_lock)
        {
            if (!_rooms.TryGetValue(room, out followed)) _rooms[room] = followed = new Followed(room);
            if (!followed.Listeners.Contains(listener))
            {
                followed.Listeners = followed.Listeners.Add(listener);
            }
            else if (routes.UsesMail && !ConferenceKey.Is(room)) // A conference drops those whom its renewals do not name.
            {
                if (followed.Peer is null || !followed.IsAnswered || nowMs - followed.AskedAtMs >= RenewAfterMs) Enqueue(followed);
                return;
            }
            (followed.AskedAtMs, followed.IsAnswered) = (nowMs, false);
        }
        if (routes.TrySend(new EntitySubscribe(room) { Attending = listener.Attending, Watching = listener.Watching }, nowMs)) return;
        lock (_lock) Enqueue(followed);
    }

    /// <summary>Returns the room's actor where that is to be told itself that nobody follows it any more.</summary>
    public IActorRef? Unfollow(string room, IEntityListener listener, long nowMs)
    {
        Followed? followed;
        lock (_lock)
        {
            if (!_rooms.TryGetValue(room, out followed)) return null;
            followed.Listeners = followed.Listeners.Remove(listener);
            if (followed.Listeners.Length > 0) return null;
            _rooms.Remove(room);
            followed.IsDue = false;
            if (followed.Owner is not null) _owners.Remove(followed.Owner);
        }
        if (followed.Peer is not null) routes.TrySend(new EntitySubscribe(room, Stop: true), nowMs);
        return followed.Owner;
    }

    public ImmutableArray<IEntityListener> Of(string room)
    {
        lock (_lock) return _rooms.TryGetValue(room, out var followed) ? followed.Listeners : [];
    }

    /// <summary>A room has answered, by the mail of a node or as an actor. Returns the actor that answered before, where that is another one.</summary>
    public IActorRef? Answered(EntitySubscribed answer, PeerNode? peer, IActorRef? owner)
    {
        IActorRef? former;
        ImmutableArray<IEntityListener> listeners;
        lock (_lock)
        {
            if (!_rooms.TryGetValue(answer.Room, out var followed)) return null;
            former = followed.Owner is { } known && !known.Equals(owner) ? known : null;
            if (former is not null) _owners.Remove(former);
            if (owner is not null) _owners[owner] = followed;
            (followed.Owner, followed.Peer, followed.IsAnswered, listeners) = (owner, peer, true, followed.Listeners);
        }
        foreach (var listener in listeners) listener.Following(answer.Head, answer.Members);
        return former;
    }

    /// <summary>A room's actor has ended.</summary>
    public void Gone(IActorRef owner) => Lose(() => _owners.Remove(owner, out var followed) ? [followed] : []);

    /// <summary>A room on that node has ended the subscription.</summary>
    public void Gone(string room, PeerNode peer) => Lose(() => _rooms.TryGetValue(room, out var followed) && followed.Peer == peer ? [followed] : []);

    /// <summary>A node has ended, or some of its mail is lost.</summary>
    public void Gone(PeerNode peer) => Lose(() => [.. _rooms.Values.Where(followed => followed.Peer == peer)]);

    /// <summary>The room's subscription if it waits in the queue, from which it is taken.</summary>
    public EntitySubscribe? TakeDue(string room, long nowMs)
    {
        lock (_lock) return _rooms.TryGetValue(room, out var followed) ? Take(followed, nowMs) : null;
    }

    /// <summary>Asks at most so many rooms of the queue.</summary>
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
        return new EntitySubscribe(followed.Room);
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

    private sealed class Followed(string room)
    {
        public string Room => room;

        public ImmutableArray<IEntityListener> Listeners { get; set; } = [];

        /// <summary>The room's actor, if it answers by itself.</summary>
        public IActorRef? Owner { get; set; }

        /// <summary>Its node, if it answers by mail.</summary>
        public PeerNode? Peer { get; set; }

        public long AskedAtMs { get; set; }

        public bool IsAnswered { get; set; }

        public bool IsDue { get; set; }
    }
}
