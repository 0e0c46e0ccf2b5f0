namespace ActorCluster.ChatRooms;

/// <summary>A user's role in a room, from the fewest rights to the most.</summary>
public enum RoomRole
{
    /// <summary>May read and post messages. This role is unrelated to guests who join a conference by a link.</summary>
    Guest,

    /// <summary>May also invite other users.</summary>
    Member,

    /// <summary>
    /// May also remove and ban users, pin messages, delete others' messages, and set the room's title, topic and data.
    /// </summary>
    Moderator,

    /// <summary>May do everything.</summary>
    Owner,
}
