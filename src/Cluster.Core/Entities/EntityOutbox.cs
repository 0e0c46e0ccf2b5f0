using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>A room's subscribers, and its answers and notifications until the end of a turn.</summary>
/// <remarks>Belongs to the room's actor, and is used on its turn only.</remarks>
internal sealed class EntityOutbox(string room, IActorContext context, BatchSender post, TimeProvider time)
{
    /// <summary>A node of an older release renews its subscription every 2 s.</summary>
    private static readonly TimeSpan SubscriptionLasts = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan MailSubscriptionLasts = 4 * EntitySubscriptions.RenewAfterMax;

    // Lists, because there is one entry for each node at most.
    private readonly List<(IActorRef Asker, List<EntityAnswer> Answers)> _answers = [];
    private readonly List<Subscriber> _subscribers = [];
    private List<RoomItem>? _items;

    public void Subscribe(IActorRef node, EntitySubscribed answer)
    {
        Flush(); // The answer counts the events that wait here.
        _subscribers.RemoveAll(known => known.Node.Equals(node));
        var subscriber = new Subscriber(node, post.Find(node), time.GetTimestamp());
        if (subscriber.Peer is null) context.Watch(node);
        _subscribers.Add(subscriber);
        Send(node, subscriber.Peer, answer);
    }

    public void Unsubscribe(IActorRef node)
    {
        _subscribers.RemoveAll(known => known.Node.Equals(node));
        context.Unwatch(node);
        // Its request may have overtaken a newer subscription.
        if (post.Find(node) is { } peer) post.Send(peer, new SubscriptionEnded(room));
    }

    /// <summary>Sends something to all subscribers at once.</summary>
    public void Broadcast(IWire message)
    {
        foreach (var subscriber in _subscribers) Send(subscriber.Node, subscriber.Peer, message);
    }

    public void Answer(IActorRef asker, EntityAnswer answer)
    {
        foreach (var (known, answers) in _answers)
        {
            if (!known.Equals(asker)) continue;
            answers.Add(answer);
            return;
        }
        _answers.Add((asker, [answer]));
    }

    public void Publish(StoredEvent stored, long seq)
    {
        if (_subscribers.Count > 0) (_items ??= []).Add(stored.ToItem(seq));
    }

    public void Flush()
    {
        foreach (var (asker, answers) in _answers)
        {
            var peer = post.Find(asker);
            foreach (var some in FrameBudget.Split(answers, FrameBudget.SizeOf)) Send(asker, peer, new EntityAnswers(some));
        }
        _answers.Clear();
        if (_items is not { } items) return;
        _items = null;
        for (var i = _subscribers.Count - 1; i >= 0; i--)
            if (HasLapsed(_subscribers[i])) Unsubscribe(_subscribers[i].Node);
        foreach (var some in FrameBudget.Split(items, FrameBudget.SizeOf)) Broadcast(new EntityEvents(room, some));
    }

    /// <summary>The room has stopped. Subscribers that get no mail watch its actor.</summary>
    public void Close()
    {
        foreach (var subscriber in _subscribers)
            if (subscriber.Peer is { } peer) post.Send(peer, new SubscriptionEnded(room));
    }

    private bool HasLapsed(Subscriber subscriber) =>
        subscriber.Peer is { IsGone: true } || time.GetElapsedTime(subscriber.Since) > (subscriber.Peer is null ? SubscriptionLasts : MailSubscriptionLasts);

    private void Send(IActorRef node, PeerNode? peer, IWire message)
    {
        if (peer is null) node.Tell(message, context.Self);
        else post.Send(peer, message);
    }

    private readonly record struct Subscriber(IActorRef Node, PeerNode? Peer, long Since);
}
