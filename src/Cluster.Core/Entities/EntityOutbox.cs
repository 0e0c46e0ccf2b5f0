using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>An entity's subscribers, and its answers and events until the end of a turn.</summary>
/// <remarks>Belongs to the entity's actor, and is used on its turn only.</remarks>
internal sealed class EntityOutbox(string key, IActorContext context, BatchSender batches, TimeProvider time)
{
    /// <summary>A node of an older release renews its subscription every 2 s.</summary>
    private static readonly TimeSpan SubscriptionLasts = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan BatchedSubscriptionLasts = 4 * EntitySubscriptions.RenewAfterMax;

    // Lists, because there is one entry for each node at most.
    private readonly List<(IActorRef Caller, List<EntityAnswer> Answers)> _answers = [];
    private readonly List<Subscriber> _subscribers = [];
    private List<EntityItem>? _items;
    private CallSpans? _spans;

    public void Subscribe(IActorRef node, EntitySubscribed answer)
    {
        Flush(); // The answer counts the events that wait here.
        _subscribers.RemoveAll(known => known.Node.Equals(node));
        var subscriber = new Subscriber(node, batches.Find(node), time.GetTimestamp());
        if (subscriber.Peer is null)
            context.Watch(node);
        _subscribers.Add(subscriber);
        Send(node, subscriber.Peer, answer);
    }

    public void Unsubscribe(IActorRef node)
    {
        _subscribers.RemoveAll(known => known.Node.Equals(node));
        context.Unwatch(node);
        // Its request may have overtaken a newer subscription.
        if (batches.Find(node) is { } peer)
            batches.Send(peer, new SubscriptionEnded(key));
    }

    /// <summary>Sends something to all subscribers at once.</summary>
    public void Broadcast(IWire message)
    {
        foreach (var subscriber in _subscribers)
            Send(subscriber.Node, subscriber.Peer, message);
    }

    /// <summary>Traces a call until it is answered.</summary>
    public void BeginSpan(IActorRef caller, EntityCall call) => (_spans ??= new()).Begin(caller, call);

    public void Answer(IActorRef caller, EntityAnswer answer)
    {
        _spans?.End(caller, answer);
        foreach (var (known, answers) in _answers)
        {
            if (!known.Equals(caller))
                continue;
            answers.Add(answer);
            return;
        }
        _answers.Add((caller, [answer]));
    }

    public void Publish(JournalEvent stored, long seq)
    {
        if (_subscribers.Count > 0)
            (_items ??= []).Add(stored.ToItem(seq));
    }

    public void Flush()
    {
        foreach (var (caller, answers) in _answers)
        {
            var peer = batches.Find(caller);
            foreach (var some in FrameBudget.Split(answers, static answer => answer.Size))
                Send(caller, peer, new EntityAnswers(some));
        }
        _answers.Clear();
        if (_items is not { } items)
            return;
        _items = null;
        for (var i = _subscribers.Count - 1; i >= 0; i--)
            if (HasLapsed(_subscribers[i]))
                Unsubscribe(_subscribers[i].Node);
        foreach (var some in FrameBudget.Split(items, static item => item.Size))
            Broadcast(new EntityEvents(key, some));
    }

    /// <summary>The actor has stopped. Subscribers that get no batches watch it.</summary>
    public void Close()
    {
        foreach (var subscriber in _subscribers)
            if (subscriber.Peer is { } peer)
                batches.Send(peer, new SubscriptionEnded(key));
    }

    private bool HasLapsed(Subscriber subscriber) =>
        subscriber.Peer is { IsGone: true }
        || time.GetElapsedTime(subscriber.Since)
            > (subscriber.Peer is null ? SubscriptionLasts : BatchedSubscriptionLasts);

    private void Send(IActorRef node, PeerNode? peer, IWire message)
    {
        if (peer is null)
            node.Tell(message, context.Self);
        else
            batches.Send(peer, message);
    }

    private readonly record struct Subscriber(IActorRef Node, PeerNode? Peer, long Since);
}
