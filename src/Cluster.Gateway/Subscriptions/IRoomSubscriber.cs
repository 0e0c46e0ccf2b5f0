using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A connection, as its <see cref="RoomCursor"/>s see it.</summary>
internal interface IRoomSubscriber
{
    string User { get; }

    /// <summary>The room may have items after the cursor.</summary>
    void LookAt(RoomCursor cursor, RoomRelay room);

    void TellOfTyping(RoomCursor cursor, string user);
}
