using ActorCluster.Entities;
using ActorCluster.Rooms;
using Akka.Actor;

namespace ActorCluster.Chat;

/// <summary>The actor of a public room, a private room or a direct conversation.</summary>
internal sealed class ChatRoomActor(string room, RoomOwnerSetup setup) : RoomActor(room, setup, new ChatRoom(room))
{
    public static Props PropsOf(string room, RoomOwnerSetup setup) => EntitySetup.PropsOf(() => new ChatRoomActor(room, setup));
}
