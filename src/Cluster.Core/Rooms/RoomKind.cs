namespace ActorCluster.ChatRooms;

/// <summary>Who may come into a room.</summary>
public enum RoomKind
{
    /// <summary>Whoever knows its name.</summary>
    Public,

    /// <summary>Those who are invited.</summary>
    Private,

    /// <summary>Two people, who are in it from the start.</summary>
    Direct,

    /// <summary>A conference, which has rules of its own.</summary>
    Conference,
}
