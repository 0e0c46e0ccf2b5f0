using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>What this node gets from entities, and what other nodes send to the entities that it hosts.</summary>
internal sealed class EntityInbox(
    EntityRegions regions,
    EntityCalls calls,
    ShardRoutes routes,
    EntitySubscriptions subscriptions,
    BatchSender batches
)
{
    private ILoggingAdapter? _log;

    /// <summary>The node is a member, and <paramref name="actor"/> passes its messages to <see cref="Receive"/>.</summary>
    public void Open(IActorRef actor, ILoggingAdapter log)
    {
        _log = log;
        batches.Open(actor, HandleAll);
        regions.Inbox = actor;
    }

    /// <summary>Call it on the inbox actor's turn.</summary>
    public void Receive(object message, IActorContext context)
    {
        var sender = context.Sender;
        switch (message)
        {
            case EntityBatch { Number: 0 } requests:
                Deliver(requests, PeerOf(sender, context));
                break;
            case EntityBatch batch:
                Read(batch, PeerOf(sender, context));
                break;
            case EntityLocated located:
                Handle(located, PeerOf(sender, context));
                break;
            case EntitySubscribed subscribed:
                if (Subscribed(subscribed, from: null, sender) is { } former)
                    context.Unwatch(former);
                context.Watch(sender);
                break;
            case Terminated gone:
                Gone(gone.ActorRef);
                break;
            case IWire other:
                Handle(other, from: null);
                break;
        }
    }

    private PeerNode PeerOf(IActorRef inbox, IActorContext context) =>
        batches.Find(inbox) ?? batches.Add(context.Watch(inbox));

    private void Deliver(EntityBatch requests, PeerNode from)
    {
        foreach (var item in requests.Items)
        {
            if (item is not IEntityMessage message)
                continue;
            if (regions.Inbox is not null && regions.Of(message.Key) is { IsRunning: true, Actor: { } region })
                region.Tell(message, from.Actor);
            else
                SendBack(message, from);
        }
    }

    /// <summary>Without a region nothing is forwarded, so the callers are to look for the shard at once.</summary>
    private void SendBack(IEntityMessage message, PeerNode from)
    {
        var failure = new EntityFailure(HostFailure.Unavailable, "It is moving to another node.");
        foreach (var request in EntityRequest.In(message))
            batches.Send(from, new EntityAnswers([EntityAnswer.Failed(request.Number, failure)]));
    }

    private void Read(EntityBatch batch, PeerNode from)
    {
        var followsLoss = batch.Number != from.Received + 1;
        from.Received = batch.Number;
        HandleAll(from, batch.Items);
        if (followsLoss)
            subscriptions.Gone(from);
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
                _log?.Error(cause, "An entity's message could not be handed on."); // The other entities must still get theirs.
            }
        }
    }

    /// <param name="message">Of an entity.</param>
    /// <param name="from">Its node, if it came in a batch.</param>
    private void Handle(IWire message, PeerNode? from)
    {
        switch (message)
        {
            case EntityAnswers answers:
                var now = EntityCalls.NowMs;
                foreach (var answer in answers.Items)
                    calls.Answered(answer, from, now);
                break;
            case EntityEvents events:
                foreach (var listener in subscriptions.Of(events.Key))
                    listener.Committed(events.Items);
                break;
            case IEntitySignal signal:
                foreach (var listener in subscriptions.Of(signal.Key))
                    listener.Signalled(signal);
                break;
            case EntityLocated located when from is not null:
                routes.Found(located.Key, from, EntityCalls.NowMs);
                break;
            case EntitySubscribed subscribed:
                Subscribed(subscribed, from, owner: null);
                break;
            case SubscriptionEnded ended when from is not null:
                subscriptions.Gone(ended.Key, from);
                break;
        }
    }

    /// <inheritdoc cref="EntitySubscriptions.Answered" path="/summary" />
    private IActorRef? Subscribed(EntitySubscribed answer, PeerNode? from, IActorRef? owner)
    {
        routes.Heard(answer.Key, from, EntityCalls.NowMs);
        return subscriptions.Answered(answer, from, owner);
    }

    /// <summary>An entity's actor has stopped, or another node's inbox.</summary>
    private void Gone(IActorRef actor)
    {
        if (batches.Remove(actor) is not { } peer)
        {
            subscriptions.Gone(actor);
            return;
        }

        routes.Forget(peer);
        subscriptions.Gone(peer);
    }
}
