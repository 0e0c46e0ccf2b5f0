namespace ActorCluster.ChatRooms;

/// <summary>The node's kinds of room, whether they are enabled or not. Each adds itself.</summary>
internal sealed class RoomKinds : List<RoomKindFeature>
{
    public bool IsAnyEnabled => Exists(kind => kind.Plan is not null);
}
