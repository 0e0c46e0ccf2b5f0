using ActorCluster.Entities;
using ActorCluster.Presence;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>
/// Receives the messages that entities, presence buckets and other nodes' inboxes send to this node, and passes them to
/// <see cref="PresenceHost"/> or <see cref="EntityInbox"/>.
/// </summary>
internal sealed class InboxActor(EntityInbox entities, PresenceHost presence) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        if (!presence.TryReceive(message, Sender))
            entities.Receive(message, Context);
    }
}
