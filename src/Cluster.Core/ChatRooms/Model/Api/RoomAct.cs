namespace ActorCluster.ChatRooms;

/// <summary>The actions on a room other than joining, leaving and sending messages.</summary>
public enum RoomAct
{
    /// <summary>A member invites a user, who may then join.</summary>
    Invite,

    /// <summary>A moderator removes a member, or withdraws an invitation.</summary>
    Remove,

    /// <summary>A moderator bans a user.</summary>
    Ban,

    /// <summary>A moderator lifts a ban.</summary>
    Forgive,

    /// <summary>An owner makes another member an owner too.</summary>
    Owner,

    /// <summary>An owner makes a member a moderator.</summary>
    Moderator,

    /// <summary>An owner gives a member the plain member role.</summary>
    Member,

    /// <summary>An owner gives a member the role <see cref="RoomRole.Guest"/>.</summary>
    Guest,

    /// <summary>A moderator sets the room's display title.</summary>
    Title,

    /// <summary>A moderator sets the room's topic.</summary>
    Topic,

    /// <summary>An owner closes the room to messages and joins.</summary>
    Close,

    /// <summary>An owner reopens a closed room.</summary>
    Open,
}
