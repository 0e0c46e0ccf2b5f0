using ActorCluster.Entities;
using ActorCluster.Presence;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>Where a node gets the messages of entities, of presence, and of other nodes' inboxes.</summary>
internal sealed class InboxActor(EntityInbox entities, PresenceHost presence) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        if (!presence.TryReceive(message, Sender))
            entities.Receive(message, Context);
    }
}
