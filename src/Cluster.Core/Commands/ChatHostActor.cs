using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>Where a node hears from rooms and buckets of users; all that it does is in <see cref="ChatHost"/>.</summary>
internal sealed class ChatHostActor(ChatHost host) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case EntityBatch mail:
                host.Read(mail, host.PeerOf(Sender, Context.Watch));
                break;
            case EntityLocated here:
                host.Heard(here, host.PeerOf(Sender, Context.Watch));
                break;
            case EntityAnswers or EntityEvents or RoomTyping:
                host.Heard((IWire)message, from: null);
                break;
            case EntitySubscribed listening:
                if (host.Listening(listening, from: null, Sender) is { } former) Context.Unwatch(former);
                Context.Watch(Sender);
                break;
            case Terminated gone:
                host.Gone(gone.ActorRef);
                break;
            case PresenceNotice notice:
                host.Noticed(notice.User);
                break;
            case PresenceAnswer answer:
                host.Answered(answer);
                break;
            case PresenceNews news:
                host.Answered(news);
                break;
            case PresenceRequest request when host.Held(request) is { } held:
                Sender.Tell(held);
                break;
        }
    }
}
