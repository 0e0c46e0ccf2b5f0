using ActorCluster.Rooms;

namespace ActorCluster.Chat;

/// <summary>The actor of a public room, a private room or a direct conversation.</summary>
internal sealed class ChatRoomActor(string room, RoomJournal journal, RoomRetention retention, TimeProvider time, Action<string> notice)
    : RoomActor(room, journal, retention, time, notice, new ChatRoom(room))
{
    public ChatRoomActor(string room, RoomJournal journal, RoomRetention retention, TimeProvider time)
        : this(room, journal, retention, time, static _ => { })
    {
    }
}
