namespace ActorCluster.ChatRooms;

/// <summary>The actions on a room other than joining, leaving and sending messages.</summary>
public enum RoomAct
{
    /// <summary>A member invites somebody, who may join then.</summary>
    Invite,

    /// <summary>A moderator removes somebody, or takes an invitation back.</summary>
    Remove,

    /// <summary>A moderator bans a user.</summary>
    Ban,

    /// <summary>A moderator lifts a ban.</summary>
    Forgive,

    /// <summary>An owner makes another user an owner too.</summary>
    Owner,

    /// <summary>An owner makes somebody a moderator.</summary>
    Moderator,

    /// <summary>An owner makes somebody a plain member.</summary>
    Member,

    /// <summary>An owner makes somebody a guest.</summary>
    Guest,

    /// <summary>A moderator gives the room a title, under which it is shown.</summary>
    Title,

    /// <summary>A moderator says what the room is about.</summary>
    Topic,

    /// <summary>An owner closes the room: nobody speaks or joins.</summary>
    Close,

    /// <summary>An owner opens it again.</summary>
    Open,
}
