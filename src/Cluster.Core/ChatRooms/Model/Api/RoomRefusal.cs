namespace ActorCluster.ChatRooms;

/// <summary>Why a room rejected a command. A rejected command had no effect.</summary>
public enum RoomRefusal
{
    /// <summary>The command was not rejected.</summary>
    None,

    /// <summary>The user is not a member, or the room does not exist. A non-member cannot tell which.</summary>
    NotInRoom,

    /// <summary>The room already exists.</summary>
    RoomExists,

    /// <summary>
    /// The text is longer than <see cref="ChatRoom.TextCharactersMax"/> UTF-16 code units, or a title, a topic or a
    /// streamed message exceeds its own limit.
    /// </summary>
    TextTooLong,

    /// <summary>
    /// The room has <see cref="ChatRoom.MembersMax"/> members or as many invitations or bans as it can hold, or the
    /// conference has as many participants as its plan allows.
    /// </summary>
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

    /// <summary>
    /// The user whom the command names is not in the room, and is not waiting to be admitted. When a ban is lifted, it
    /// means that the user is not banned.
    /// </summary>
    NobodyThere,

    /// <summary>A conference must keep at least one host.</summary>
    LastHost,

    /// <summary>The conference does not allow this kind of media.</summary>
    MediaNotAllowed,

    /// <summary>There is no such private room, or the user may not join it. A non-member cannot tell which.</summary>
    NotInvited,

    /// <summary>The user's role does not allow this.</summary>
    NotAllowed,

    /// <summary>The room is closed to messages and joins.</summary>
    Closed,

    /// <summary>A room must keep at least one owner.</summary>
    LastOwner,

    /// <summary>The message does not exist, was deleted, or may not be read by the user.</summary>
    NoSuchMessage,

    /// <summary>The message has reached its limit of reactions.</summary>
    TooManyReactions,

    /// <summary>A file does not exist, belongs to another user or room, or is already attached to a message.</summary>
    NoSuchFile,

    /// <summary>
    /// A filter of the application rejected the message, or failed. <see cref="RoomReply.Reason"/> says why.
    /// </summary>
    Filtered,

    /// <summary>The other user of the conversation has blocked this one.</summary>
    Blocked,

    /// <summary>A host has revoked the guest link that the user followed.</summary>
    LinkRevoked,

    /// <summary>The user is in the audience of a webinar, and cannot send.</summary>
    NotOnStage,

    /// <summary>Only a user who has raised their hand can be brought on stage.</summary>
    NoRaisedHand,

    /// <summary>The streamed message has ended, or the message was not streamed.</summary>
    NotOpen,

    /// <summary>A streamed message cannot be edited before it has ended.</summary>
    StillOpen,

    /// <summary>
    /// The room lacks an earlier piece of the streamed message, or the command that ends the message does not name the
    /// last piece that the room has.
    /// </summary>
    WrongPiece,

    /// <summary>The room has 256 messages that are still being streamed, or 200 such messages of this user.</summary>
    TooManyOpen,

    /// <summary>The room has 50 pinned messages.</summary>
    TooManyPins,

    /// <summary>
    /// The idempotency key was used for another message, or for one that has been edited or deleted since.
    /// </summary>
    IdUsed,
}
