namespace ActorCluster.Client;

/// <summary>
/// The error codes of the client protocol (docs/client-protocol.md), and the codes that the client itself reports.
/// </summary>
public static class ErrorCodes
{
    /// <summary>The user is not a member of the room; join it first.</summary>
    public const string NotInRoom = "NotInRoom";

    /// <summary>
    /// A room cannot be streamed because the server hosts no chat rooms. This code comes with <see cref="RoomEnded"/>,
    /// never as the rejection of a command.
    /// </summary>
    public const string NoSuchRoom = "NoSuchRoom";

    /// <summary>The room cannot be created because it already exists.</summary>
    public const string RoomExists = "RoomExists";

    /// <summary>
    /// A text is too long. A message may have 8,000 UTF-16 code units, a title 100 and a topic 1,000.
    /// </summary>
    public const string TextTooLong = "TextTooLong";

    /// <summary>
    /// A room's name is empty, has more than 64 user-perceived characters, or contains a control character.
    /// </summary>
    public const string BadRoomName = "BadRoomName";

    /// <summary>A command is unknown or lacks a field.</summary>
    public const string BadCommand = "BadCommand";

    /// <summary>
    /// The command's id is so old that the server can no longer tell whether the command is a retry. This attempt had
    /// no effect, but an earlier one may have.
    /// </summary>
    public const string TooOld = "TooOld";

    /// <summary>The room has reached its limit of members, invitations or bans.</summary>
    public const string RoomFull = "RoomFull";

    /// <summary>The connection has reached its limit of room subscriptions. The user is still a member.</summary>
    public const string TooManyRooms = "TooManyRooms";

    /// <summary>The room failed while it handled the command. The outcome is unknown.</summary>
    public const string Faulted = "Faulted";

    /// <summary>More commands are unanswered than the server allows.</summary>
    public const string TooManyUnanswered = "TooManyUnanswered";

    /// <summary>A frame was not understood.</summary>
    public const string BadFrame = "BadFrame";

    /// <summary>The token for resuming the session is forged, has expired or belongs to another user.</summary>
    public const string BadToken = "BadToken";

    /// <summary>The server uses another version of the protocol.</summary>
    public const string BadVersion = "BadVersion";

    /// <summary>The request does not identify a user.</summary>
    public const string NoUser = "NoUser";

    /// <summary>The node cannot serve clients at present.</summary>
    public const string NotServing = "NotServing";

    /// <summary>A frame of the client is longer than the server accepts.</summary>
    public const string FrameTooLong = "FrameTooLong";

    /// <summary>Conferences: the user is waiting until a host admits them or the conference opens.</summary>
    public const string Waiting = "Waiting";

    /// <summary>Conferences: the conference is locked to new users.</summary>
    public const string Locked = "Locked";

    /// <summary>There is no such private room, or the user may not join it.</summary>
    public const string NotInvited = "NotInvited";

    /// <summary>The user's role or the server's own rules do not allow this.</summary>
    public const string NotAllowed = "NotAllowed";

    /// <summary>
    /// A node of the cluster runs a release that does not support the command. The command works once all nodes are
    /// updated.
    /// </summary>
    public const string NotSupported = "NotSupported";

    /// <summary>The room is closed to messages and joins.</summary>
    public const string Closed = "Closed";

    /// <summary>The command would leave the room without an owner.</summary>
    public const string LastOwner = "LastOwner";

    /// <summary>There is no message with that sequence number, or it is not this user's message.</summary>
    public const string NoSuchMessage = "NoSuchMessage";

    /// <summary>
    /// The file does not exist, or this user may not access it. To be attached, a file must be the user's own, belong
    /// to that room, and not be part of a message yet.
    /// </summary>
    public const string NoSuchFile = "NoSuchFile";

    /// <summary>A file is over the server's limit, or is longer than was announced.</summary>
    public const string FileTooLarge = "FileTooLarge";

    /// <summary>A file has no content.</summary>
    public const string FileEmpty = "FileEmpty";

    /// <summary>Several attempts to transfer a file ended before the whole content had arrived.</summary>
    public const string FileCutOff = "FileCutOff";

    /// <summary>
    /// The server's copy of a file differs from the upload. The file cannot be downloaded until the operator repairs
    /// it.
    /// </summary>
    public const string FileDamaged = "FileDamaged";

    /// <summary>
    /// The user has uploaded too many files that are not attached to a message. They are deleted after a day.
    /// </summary>
    public const string TooManyFiles = "TooManyFiles";

    /// <summary>The web page's origin is not allowed to connect.</summary>
    public const string ForeignOrigin = "ForeignOrigin";

    /// <summary>The node has reached its connection limit.</summary>
    public const string Full = "Full";

    /// <summary>
    /// Another client has resumed this client's session, and has already used the command's id. This client then starts
    /// a new session automatically, and resends the command.
    /// </summary>
    public const string IdUsed = "IdUsed";

    /// <summary>Conferences: the conference has ended.</summary>
    public const string Ended = "Ended";

    /// <summary>
    /// A moderator of the room, or a host of the conference, removed the user. Inviting a banned user to a chat room
    /// also gives this code.
    /// </summary>
    public const string Removed = "Removed";

    /// <summary>Conferences: only a host, or only the affected user, may do this.</summary>
    public const string NotHost = "NotHost";

    /// <summary>
    /// The user whom the command targets is not in the room, or is not waiting, invited or banned as the command
    /// requires.
    /// </summary>
    public const string NobodyThere = "NobodyThere";

    /// <summary>Conferences: the last host cannot be removed or demoted.</summary>
    public const string LastHost = "LastHost";

    /// <summary>Conferences: this kind of media is not allowed.</summary>
    public const string MediaNotAllowed = "MediaNotAllowed";

    /// <summary>Webinars: the user is in the audience, and cannot send audio or video.</summary>
    public const string NotOnStage = "NotOnStage";

    /// <summary>Webinars: only a user who has raised their hand can be brought on stage.</summary>
    public const string NoRaisedHand = "NoRaisedHand";

    /// <summary>The streamed message has ended, or the message was not streamed.</summary>
    public const string NotOpen = "NotOpen";

    /// <summary>A streamed message cannot be edited before it has ended.</summary>
    public const string StillOpen = "StillOpen";

    /// <summary>
    /// A piece of a streamed message is out of order: it does not continue the text that the server has.
    /// </summary>
    public const string WrongPiece = "WrongPiece";

    /// <summary>Too many streamed messages have not ended yet: 256 in the room, or 200 from this user.</summary>
    public const string TooManyOpen = "TooManyOpen";

    /// <summary>The sign-in has expired.</summary>
    public const string Expired = "Expired";

    /// <summary>The application's user directory does not know a user that the command names.</summary>
    public const string UnknownUser = "UnknownUser";

    /// <summary>The data takes more than 8,192 bytes as compact JSON.</summary>
    public const string DataTooLarge = "DataTooLarge";

    /// <summary>The data is nested more than 16 levels deep.</summary>
    public const string DataTooDeep = "DataTooDeep";

    /// <summary>
    /// A filter of the application rejected the message. The exception's message is the filter's reason.
    /// </summary>
    public const string Filtered = "Filtered";

    /// <summary>A filter of the application failed or took too long, so the message was rejected.</summary>
    public const string FilterFailed = "FilterFailed";

    /// <summary>Reported by the client: no host could be reached, or none accepted the client.</summary>
    public const string Unreachable = "Unreachable";

    /// <summary>
    /// Reported by the client: the server now identifies the client as a different user, for example because another
    /// user has signed in. The client has ended.
    /// </summary>
    public const string OtherUser = "OtherUser";

    /// <summary>
    /// Reported by the client: the server has issued a new client id. See <see cref="ClientResetException"/>.
    /// </summary>
    public const string ClientReset = "ClientReset";

    /// <summary>
    /// Reported by the client: <see cref="ClusterClientOptions.WaitingMax"/> commands are already waiting for a
    /// connection. Nothing was sent.
    /// </summary>
    public const string TooManyWaiting = "TooManyWaiting";

    /// <summary>The other user has blocked this one.</summary>
    public const string Blocked = "Blocked";

    /// <summary>The user has joined the conference on another device, which disconnects this device from it.</summary>
    public const string OtherDevice = "OtherDevice";

    /// <summary>Reported by the client: an event handler threw, which ended the client.</summary>
    public const string HandlerFailed = "HandlerFailed";

    /// <summary>Reported by the client: it was disposed before the reply arrived.</summary>
    public const string Disposed = "Disposed";

    /// <summary>A host has revoked the guest link with which the client connected.</summary>
    public const string LinkRevoked = "LinkRevoked";

    /// <summary>An entity's rules rejected the command. The exception's message is their reason.</summary>
    public const string Rejected = "Rejected";

    /// <summary>The kind of entity has no command of that name.</summary>
    public const string UnknownCommand = "UnknownCommand";

    /// <summary>The data cannot be deserialized as the entity's command.</summary>
    public const string BadData = "BadData";

    /// <summary>The connection has reached its limit of 100 entity subscriptions.</summary>
    public const string TooManyEntities = "TooManyEntities";

    /// <summary>A room's stream has ended because the room was deleted.</summary>
    public const string RoomDeleted = "RoomDeleted";

    /// <summary>A message has waited in the outbox for 23 hours, and is sent only if it is retried.</summary>
    public const string Outdated = "Outdated";
}
