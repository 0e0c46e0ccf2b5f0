using ActorCluster.Chat;

namespace ActorCluster.ChatRooms;

/// <summary>Why a room rejected a command. A rejected command had no effect.</summary>
public enum RoomRefusal
{
    /// <summary>The command was not rejected.</summary>
    None,

    /// <summary>The user is no member, or nobody has made the room yet: a stranger is not told which.</summary>
    NotInRoom,

    /// <summary>The room exists.</summary>
    RoomExists,

    /// <summary>The text is longer than <see cref="ChatRoom.TextCharactersMax"/>, or a title or topic than it may be.</summary>
    TextTooLong,

    /// <summary>The room has <see cref="ChatRoom.MembersMax"/> members, or the conference as many people as its plan allows.</summary>
    RoomFull,

    /// <summary>The user is waiting until a host admits them or the conference opens; join again to check.</summary>
    Waiting,

    /// <summary>The conference is locked to new users.</summary>
    Locked,

    /// <summary>The conference has ended.</summary>
    Ended,

    /// <summary>The user was removed from the conference, or banned from the room.</summary>
    Removed,

    /// <summary>Only a host of the conference, or only the affected user, may do this.</summary>
    NotHost,

    /// <summary>Nobody of that name is there, or waits.</summary>
    NobodyThere,

    /// <summary>A conference keeps one host.</summary>
    LastHost,

    /// <summary>The conference is not for such media.</summary>
    MediaNotAllowed,

    /// <summary>There is no such private room, or the user may not join it: a stranger is not told which.</summary>
    NotInvited,

    /// <summary>The user's role does not allow this.</summary>
    NotAllowed,

    /// <summary>The room is closed to messages and joins.</summary>
    Closed,

    /// <summary>A room keeps one owner.</summary>
    LastOwner,

    /// <summary>There is no message under that number that the user may read and that was not deleted.</summary>
    NoSuchMessage,

    /// <summary>The message has as many reactions as it may have.</summary>
    TooManyReactions,

    /// <summary>A file does not exist, belongs to another user or room, or is already attached to a message.</summary>
    NoSuchFile,

    /// <summary>A filter of the application rejected the message, or failed. <see cref="RoomReply.Reason"/> says why.</summary>
    Filtered,

    /// <summary>The other user of the conversation has blocked this one.</summary>
    Blocked,

    /// <summary>A host has revoked the guest link by which the user has come.</summary>
    LinkRevoked,

    /// <summary>The user is in the audience of a webinar, and cannot send.</summary>
    NotOnStage,

    /// <summary>Only a user who has raised their hand can be brought on stage.</summary>
    NoRaisedHand,

    /// <summary>The streamed message has ended, or the message was not streamed.</summary>
    NotOpen,

    /// <summary>A streamed message cannot be edited before it has ended.</summary>
    StillOpen,

    /// <summary>The room lacks an earlier piece of the streamed message, or has a later one than the last.</summary>
    WrongPiece,

    /// <summary>The room has 256 open messages, or 200 of this user.</summary>
    TooManyOpen,
}
