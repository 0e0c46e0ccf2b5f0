using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>
/// Tracks the nodes that subscribe to an entity, and buffers its replies and events until <see cref="Flush"/>.
/// </summary>
/// <remarks>It belongs to the entity's actor, and may be used only while that actor handles a message.</remarks>
internal sealed class EntityOutbox(string key, IActorContext context, BatchSender batches, TimeProvider time)
{
    /// <summary>
    /// The time after which a subscription expires if its node does not use batches. Such a node renews the
    /// subscription every 2 s.
    /// </summary>
    private static readonly TimeSpan s_subscriptionTimeout = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The time after which a subscription expires if its node uses batches, and so renews less often.
    /// </summary>
    private static readonly TimeSpan s_batchedSubscriptionTimeout = 4 * EntitySubscriptions.RenewAfterMax;

    // Lists are sufficient, because there is at most one entry for each node.
    private readonly List<(IActorRef Caller, List<CallReply> Replies)> _replies = [];
    private readonly List<Subscriber> _subscribers = [];
    private List<EntityItem>? _items;
    private CallSpans? _spans;

    public void Subscribe(IActorRef node, EntitySubscribed reply)
    {
        Flush(); // The reply's sequence number already includes the buffered events.
        _subscribers.RemoveAll(known => known.Node.Equals(node));
        var subscriber = new Subscriber(node, batches.Find(node), time.GetTimestamp());
        if (subscriber.Peer is null)
            context.Watch(node);
        _subscribers.Add(subscriber);
        Send(node, subscriber.Peer, reply);
    }

    public void Unsubscribe(IActorRef node)
    {
        _subscribers.RemoveAll(known => known.Node.Equals(node));
        context.Unwatch(node);
        // The node may have subscribed again, and that request may have overtaken this one. Notify the node, so that it
        // subscribes once more if it still needs the events.
        if (batches.Find(node) is { } peer)
            batches.Send(peer, new SubscriptionEnded(key));
    }

    /// <summary>Sends a message to all subscribers, without waiting for <see cref="Flush"/>.</summary>
    public void Broadcast(IWire message)
    {
        foreach (var subscriber in _subscribers)
            Send(subscriber.Node, subscriber.Peer, message);
    }

    /// <summary>Starts a tracing span that ends with the reply to the call.</summary>
    public void BeginSpan(IActorRef caller, EntityCall call) => (_spans ??= new()).Begin(caller, call);

    public void Reply(IActorRef caller, CallReply reply)
    {
        _spans?.End(caller, reply);
        foreach (var (known, replies) in _replies)
        {
            if (!known.Equals(caller))
                continue;
            replies.Add(reply);
            return;
        }
        _replies.Add((caller, [reply]));
    }

    public void Publish(JournalEvent stored, long seq)
    {
        if (_subscribers.Count > 0)
            (_items ??= []).Add(stored.ToItem(seq));
    }

    public void Flush()
    {
        foreach (var (caller, replies) in _replies)
        {
            var peer = batches.Find(caller);
            foreach (var chunk in FrameBudget.Split(replies, static reply => reply.Size))
                Send(caller, peer, new CallReplies(chunk));
        }
        _replies.Clear();
        if (_items is not { } items)
            return;
        _items = null;
        for (var i = _subscribers.Count - 1; i >= 0; i--)
            if (HasExpired(_subscribers[i]))
                Unsubscribe(_subscribers[i].Node);
        foreach (var chunk in FrameBudget.Split(items, static item => item.Size))
            Broadcast(new EntityEvents(key, chunk));
    }

    /// <summary>
    /// Ends the subscriptions when the actor has stopped. Subscribers without batches notice that by DeathWatch.
    /// </summary>
    public void Close()
    {
        foreach (var subscriber in _subscribers)
            if (subscriber.Peer is { } peer)
                batches.Send(peer, new SubscriptionEnded(key));
    }

    private bool HasExpired(Subscriber subscriber) =>
        subscriber.Peer is { IsGone: true }
        || time.GetElapsedTime(subscriber.Since)
            > (subscriber.Peer is null ? s_subscriptionTimeout : s_batchedSubscriptionTimeout);

    private void Send(IActorRef node, PeerNode? peer, IWire message)
    {
        if (peer is null)
            node.Tell(message, context.Self);
        else
            batches.Send(peer, message);
    }

    /// <param name="Node">The inbox actor of the subscribing node.</param>
    /// <param name="Peer">The node as a recipient of batches; null if it does not use batches.</param>
    /// <param name="Since">When the node last subscribed, as a timestamp of the node's clock.</param>
    private readonly record struct Subscriber(IActorRef Node, PeerNode? Peer, long Since);
}
