using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>
/// Handles the messages of a node's inbox actor: replies and events from entities, and other nodes' requests to the
/// entities that this node hosts.
/// </summary>
internal sealed class EntityInbox(
    EntityRegions regions,
    EntityCalls calls,
    ShardRoutes routes,
    EntitySubscriptions subscriptions,
    BatchSender batches
)
{
    private ILoggingAdapter? _log;

    /// <summary>
    /// Starts receiving, once the node is a member. <paramref name="actor"/> must pass its messages to
    /// <see cref="Receive"/>.
    /// </summary>
    public void Open(IActorRef actor, ILoggingAdapter log)
    {
        _log = log;
        batches.Open(actor, HandleAll);
        regions.Inbox = actor;
    }

    /// <summary>Handles one message. Call it only from the inbox actor's message handler.</summary>
    public void Receive(object message, IActorContext context)
    {
        var sender = context.Sender;
        switch (message)
        {
            case EntityBatch { Number: 0 } requests: // Only batches of replies and events are numbered.
                ForwardToRegions(requests, PeerOf(sender, context));
                break;
            case EntityBatch batch:
                HandleBatch(batch, PeerOf(sender, context));
                break;
            case EntityLocated located:
                Handle(located, PeerOf(sender, context));
                break;
            case EntitySubscribed subscribed:
                if (HandleSubscribed(subscribed, from: null, sender) is { } previousOwner)
                    context.Unwatch(previousOwner);
                context.Watch(sender);
                break;
            case Terminated gone:
                HandleTermination(gone.ActorRef);
                break;
            case IWire other:
                Handle(other, from: null);
                break;
        }
    }

    private PeerNode PeerOf(IActorRef inbox, IActorContext context) =>
        batches.Find(inbox) ?? batches.Add(context.Watch(inbox));

    private void ForwardToRegions(EntityBatch requests, PeerNode from)
    {
        foreach (var item in requests.Items)
        {
            if (item is not IEntityMessage message)
                continue;
            if (regions.Inbox is not null && regions.Of(message.Key) is { IsRunning: true, Actor: { } region })
                region.Tell(message, from.Actor);
            else
                RejectRequests(message, from);
        }
    }

    /// <summary>
    /// Rejects requests that no local shard region can forward, so that their callers locate the shard again at once.
    /// </summary>
    private void RejectRequests(IEntityMessage message, PeerNode from)
    {
        var failure = new EntityFailure(CallFailure.Unavailable, "The room or entity is moving to another node.");
        foreach (var request in EntityRequest.In(message))
            batches.Send(from, new CallReplies([CallReply.Failed(request.Number, failure)]));
    }

    private void HandleBatch(EntityBatch batch, PeerNode from)
    {
        var followsLoss = batch.Number != from.LastReceivedNumber + 1;
        from.LastReceivedNumber = batch.Number;
        HandleAll(from, batch.Items);
        if (followsLoss)
            subscriptions.OnSubscriptionLost(from);
    }

    private void HandleAll(PeerNode from, IReadOnlyList<IWire> items)
    {
        foreach (var item in items)
        {
            try
            {
                Handle(item, from);
            }
            catch (Exception cause)
            {
                // The remaining items of the batch must still be handled.
                _log?.Error(cause, "This node failed to handle a reply, event or signal from a room or entity.");
            }
        }
    }

    /// <param name="message">A message from an entity.</param>
    /// <param name="from">The entity's node; null if the message did not come in a batch.</param>
    private void Handle(IWire message, PeerNode? from)
    {
        switch (message)
        {
            case CallReplies replies:
                var now = EntityCalls.NowMs;
                foreach (var reply in replies.Items)
                    calls.OnReply(reply, from, now);
                break;
            case EntityEvents events:
                foreach (var listener in subscriptions.ListenersOf(events.Key))
                    listener.OnCommitted(events.Items);
                break;
            case IEntitySignal signal:
                foreach (var listener in subscriptions.ListenersOf(signal.Key))
                    listener.OnSignal(signal);
                break;
            case EntityLocated located when from is not null:
                routes.OnLocated(located.Key, from, EntityCalls.NowMs);
                break;
            case EntitySubscribed subscribed:
                HandleSubscribed(subscribed, from, owner: null);
                break;
            case SubscriptionEnded ended when from is not null:
                subscriptions.OnSubscriptionLost(ended.Key, from);
                break;
        }
    }

    /// <inheritdoc cref="EntitySubscriptions.OnAcknowledged" path="/summary" />
    private IActorRef? HandleSubscribed(EntitySubscribed reply, PeerNode? from, IActorRef? owner)
    {
        routes.OnReplyFrom(reply.Key, from, EntityCalls.NowMs);
        return subscriptions.OnAcknowledged(reply, from, owner);
    }

    /// <summary>Handles the termination of an entity's actor, or of another node's inbox actor.</summary>
    private void HandleTermination(IActorRef actor)
    {
        if (batches.Remove(actor) is not { } peer)
        {
            subscriptions.OnSubscriptionLost(actor);
            return;
        }

        routes.Forget(peer);
        subscriptions.OnSubscriptionLost(peer);
    }
}
