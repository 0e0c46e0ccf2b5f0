using ActorCluster.Chat;

namespace ActorCluster.ChatRooms;

/// <summary>Why a room refuses; such a command took no effect.</summary>
public enum RoomRefusal
{
    /// <summary>It does not.</summary>
    None,

    /// <summary>The user is no member, or nobody has made the room yet: a stranger is not told which.</summary>
    NotInRoom,

    /// <summary>The room exists.</summary>
    RoomExists,

    /// <summary>The text is longer than <see cref="ChatRoom.TextCharactersMax"/>, or a title or topic than it may be.</summary>
    TextTooLong,

    /// <summary>The room has <see cref="ChatRoom.MembersMax"/> members, or the conference as many people as its plan allows.</summary>
    RoomFull,

    /// <summary>The user waits until a host of the conference lets him in, or until it opens; join again to see.</summary>
    Waiting,

    /// <summary>The conference lets no strangers in.</summary>
    Locked,

    /// <summary>The conference has ended.</summary>
    Ended,

    /// <summary>The user was removed from the conference, or banned from the room.</summary>
    Removed,

    /// <summary>Only a host of the conference may do that, or only the person himself.</summary>
    NotHost,

    /// <summary>Nobody of that name is there, or waits.</summary>
    NobodyThere,

    /// <summary>A conference keeps one host.</summary>
    LastHost,

    /// <summary>The conference is not for such media.</summary>
    MediaNotAllowed,

    /// <summary>There is no such private room, or the user may not join it: a stranger is not told which.</summary>
    NotInvited,

    /// <summary>The user's role does not let him.</summary>
    NotAllowed,

    /// <summary>Nobody speaks in the room or joins it any more.</summary>
    Closed,

    /// <summary>A room keeps one owner.</summary>
    LastOwner,

    /// <summary>There is no message under that number that the user may read and that was not deleted.</summary>
    NoSuchMessage,

    /// <summary>The message has as many reactions as it may have.</summary>
    TooManyReactions,

    /// <summary>A file is not there, is another's or of another room, or was said before.</summary>
    NoSuchFile,
}
