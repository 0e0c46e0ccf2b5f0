namespace ActorCluster.ChatRooms;

/// <summary>A user's role in a room, from the fewest rights to the most.</summary>
public enum RoomRole
{
    /// <summary>Reads and speaks.</summary>
    Guest,

    /// <summary>Also invites others.</summary>
    Member,

    /// <summary>Also removes and bans, deletes what others said, and says what the room is about.</summary>
    Moderator,

    /// <summary>May do everything.</summary>
    Owner,
}
