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
            case RoomAnswers answers:
                foreach (var answer in answers.Items) host.Answered(answer);
                break;
            case RoomNews news:
                host.News(news);
                break;
            case RoomListening listening:
                if (host.Listening(listening, Sender) is { } former) Context.Unwatch(former);
                Context.Watch(Sender);
                break;
            case Terminated gone:
                host.OwnerGone(gone.ActorRef);
                break;
            case RoomTyping typing:
                host.Typing(typing);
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
