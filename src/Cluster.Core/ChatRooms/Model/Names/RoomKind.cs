namespace ActorCluster.ChatRooms;

/// <summary>Determines who may join a room.</summary>
public enum RoomKind
{
    /// <summary>Anyone who knows the room's name may join.</summary>
    Public,

    /// <summary>Only invited users may join.</summary>
    Private,

    /// <summary>A conversation of two users, who are both members from the start.</summary>
    Direct,

    /// <summary>A conference, which has rules of its own.</summary>
    Conference,
}
