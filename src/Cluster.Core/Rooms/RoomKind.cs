namespace ActorCluster.ChatRooms;

/// <summary>Determines who may join a room.</summary>
public enum RoomKind
{
    /// <summary>Anyone who knows the room's name may join.</summary>
    Public,

    /// <summary>Those who are invited.</summary>
    Private,

    /// <summary>Two people, who are in it from the start.</summary>
    Direct,

    /// <summary>A conference, which has rules of its own.</summary>
    Conference,
}
