namespace ActorCluster.Client;

/// <summary>
/// The error codes of the client protocol (docs/client-protocol.md), and the codes that the client itself reports.
/// </summary>
/// <remarks>
/// Unless its description says otherwise, an error is final: the command had no effect, and is not retried. This client
/// retries the commands that the server marks as retryable.
/// </remarks>
public static class ErrorCodes
{
    /// <summary>
    /// The room has not yet executed the command that <c>prev</c> names. The command had no effect; retry both in
    /// order.
    /// </summary>
    public const string OutOfOrder = "OutOfOrder";

    /// <summary>
    /// The server is overloaded, or the user has too many requests or file transfers in progress. A user may have 3
    /// uploads and 16 downloads, and a node 32 uploads and 128 downloads. This attempt had no effect; retry it later.
    /// </summary>
    public const string Busy = "Busy";

    /// <summary>
    /// The node, the room or the file store is unavailable. The command may have taken effect; retry it with the same
    /// id. As the end of a stream, it means that the application's policy failed during a recheck; a <c>join</c> opens
    /// the stream again.
    /// </summary>
    public const string Unavailable = "Unavailable";

    /// <summary>The database is unavailable. The command may have taken effect; retry it with the same id.</summary>
    public const string StoreUnavailable = "StoreUnavailable";

    /// <summary>The node got no reply in time. The command may have taken effect; retry it with the same id.</summary>
    public const string Timeout = "Timeout";

    /// <summary>
    /// The command's id is so old that the room no longer remembers whether it has executed that command. This attempt
    /// had no effect, but an earlier one may have. Do not retry it.
    /// </summary>
    public const string TooOld = "TooOld";

    /// <summary>
    /// The room or entity failed while it handled the command. The outcome is unknown; do not retry it. For an entity,
    /// a rule has thrown an exception, a stored event cannot be read, the entity's node does not know the command yet,
    /// or another command had this id.
    /// </summary>
    public const string Faulted = "Faulted";

    /// <summary>
    /// Another command had this id or idempotency key, and this one had no effect. On a WebSocket, it means that two
    /// clients share one session token; reconnect without the token, to get a new client id.
    /// </summary>
    /// <remarks>This client starts a new session automatically, and resends the command.</remarks>
    public const string IdUsed = "IdUsed";

    /// <summary>
    /// The command is unknown, or a field is missing, invalid or a likely mistake, such as text with an unpaired
    /// surrogate. On a WebSocket, a server that lacks the command's feature, such as conferences, also sends this code.
    /// </summary>
    public const string BadCommand = "BadCommand";

    /// <summary>
    /// During an upgrade, a node runs a version that lacks this command or one of its fields. A new command works once
    /// all nodes are upgraded.
    /// </summary>
    public const string NotSupported = "NotSupported";

    /// <summary>
    /// The user's role or the application's policy forbids the command. It also ends a stream that the policy does not
    /// let the user read. In a conference, a guest gets it for a command that is not open to guests, and <c>host</c>
    /// gets it for naming a guest. For an entity, it may also mean that the kind has no policy or does not exist; the
    /// server does not reveal which.
    /// </summary>
    public const string NotAllowed = "NotAllowed";

    /// <summary>The connection already has 128 commands without a reply.</summary>
    public const string TooManyUnanswered = "TooManyUnanswered";

    /// <summary>The application's user directory does not know a user that the command names.</summary>
    public const string UnknownUser = "UnknownUser";

    /// <summary>
    /// The user is not a member of the room, or the room does not exist. It also ends a stream when the user has left
    /// on another connection.
    /// </summary>
    public const string NotInRoom = "NotInRoom";

    /// <summary>Ends a stream, because the server hosts no rooms of this kind. It never rejects a command.</summary>
    /// <remarks>It comes with <see cref="RoomEnded"/>.</remarks>
    public const string NoSuchRoom = "NoSuchRoom";

    /// <summary>The room cannot be created because it already exists.</summary>
    public const string RoomExists = "RoomExists";

    /// <summary>
    /// The room's name is empty, invisible or has a control character, or it has more than 64 user-perceived characters
    /// or 256 bytes. A new room also cannot be named <c>.</c> or <c>..</c>.
    /// </summary>
    public const string BadRoomName = "BadRoomName";

    /// <summary>
    /// The room has reached its limit of 10,000 members or, for <c>invite</c> and <c>ban</c>, of 10,000 invitations or
    /// bans. A conference has <c>peopleMax</c> participants, or 1,000 users are waiting.
    /// </summary>
    public const string RoomFull = "RoomFull";

    /// <summary>Ends a stream, because the room was deleted.</summary>
    public const string RoomDeleted = "RoomDeleted";

    /// <summary>
    /// Ends a stream, because the connection already streams 1,000 rooms. The join succeeded, and the user is a member.
    /// </summary>
    public const string TooManyRooms = "TooManyRooms";

    /// <summary>
    /// The private room does not exist, or the user may not join it. The server does not reveal which.
    /// </summary>
    public const string NotInvited = "NotInvited";

    /// <summary>
    /// The user is banned from the room, or a host has removed them from the conference, to which they can return only
    /// after <c>admit</c> or <c>invite</c>. For <c>invite</c> in a chat room, the user <c>whom</c> is banned. It also
    /// ends the stream of a user who was removed or banned.
    /// </summary>
    public const string Removed = "Removed";

    /// <summary>An owner has closed the room.</summary>
    public const string Closed = "Closed";

    /// <summary>The command would give the room's only owner another role.</summary>
    public const string LastOwner = "LastOwner";

    /// <summary>
    /// The action does not apply to the user <c>whom</c>. In a chat room, they are not a member (for a change of role),
    /// neither a member nor invited (for <c>remove</c>), or not banned (for <c>forgive</c>). In a conference,
    /// <c>admit</c> needs a user who is waiting or was removed. <c>remove</c> and <c>host</c> need one who is present,
    /// is waiting, or may join without waiting after an invitation, an admission or an earlier visit. Actions such as
    /// <c>mute</c> and <c>stage</c> need one who is present.
    /// </summary>
    public const string NobodyThere = "NobodyThere";

    /// <summary>The other user has blocked this one.</summary>
    public const string Blocked = "Blocked";

    /// <summary>
    /// The item <c>seq</c> is not a message, was deleted, was lost in a rollback, or precedes what the user may read.
    /// </summary>
    public const string NoSuchMessage = "NoSuchMessage";

    /// <summary>
    /// The text exceeds its limit in UTF-16 code units: 8,000 for a message or piece, 32,000 for a whole streamed
    /// message, 100 for a title, and 1,000 for a topic.
    /// </summary>
    public const string TextTooLong = "TextTooLong";

    /// <summary>
    /// <c>data</c> has more than 8,192 bytes as compact JSON in UTF-8, or more than 32,768 in an entity's command.
    /// </summary>
    public const string DataTooLarge = "DataTooLarge";

    /// <summary><c>data</c> is nested more than 16 levels deep.</summary>
    public const string DataTooDeep = "DataTooDeep";

    /// <summary>A message can have 10 kinds of reaction, with 100 users each.</summary>
    public const string TooManyReactions = "TooManyReactions";

    /// <summary>A room can have 50 pinned messages.</summary>
    public const string TooManyPins = "TooManyPins";

    /// <summary>
    /// A filter of the application rejected the message or edit. The error's message is the filter's reason.
    /// </summary>
    public const string Filtered = "Filtered";

    /// <summary>A filter of the application failed or took too long, so the message was rejected.</summary>
    public const string FilterFailed = "FilterFailed";

    /// <summary>The message has already ended, or is not a streamed message.</summary>
    public const string NotOpen = "NotOpen";

    /// <summary>The streamed message is still open, so it cannot be edited yet.</summary>
    public const string StillOpen = "StillOpen";

    /// <summary>A piece of the streamed message was left out, or its number was used for another text.</summary>
    public const string WrongPiece = "WrongPiece";

    /// <summary>
    /// The room already has 256 open streamed messages, or 200 from this user. Or the user has too many open through
    /// this node.
    /// </summary>
    public const string TooManyOpen = "TooManyOpen";

    /// <summary>
    /// The file does not exist, or the user may not read or attach it. The server does not reveal which. To be
    /// attached, a file must be the user's own, belong to that room, and not be part of a message yet.
    /// </summary>
    public const string NoSuchFile = "NoSuchFile";

    /// <summary>The file has no content.</summary>
    public const string FileEmpty = "FileEmpty";

    /// <summary>The file is over the server's limit, or more bytes arrived than were announced.</summary>
    public const string FileTooLarge = "FileTooLarge";

    /// <summary>
    /// Fewer bytes arrived than were announced, or none arrived for a minute. An upload is also cut off if it has taken
    /// over 15 minutes at less than 200 KB a second, and in any case after 20 hours. A partial upload is discarded.
    /// </summary>
    /// <remarks>This client reports it when several attempts to transfer a file have ended early.</remarks>
    public const string FileCutOff = "FileCutOff";

    /// <summary>
    /// The server's copy of the file is damaged where the download would begin. It cannot be downloaded until the
    /// operator repairs it.
    /// </summary>
    public const string FileDamaged = "FileDamaged";

    /// <summary>The user has 100 files that are not attached to a message. They are deleted after a day.</summary>
    public const string TooManyFiles = "TooManyFiles";

    /// <summary>The <c>Range</c> of a download begins after the file's end.</summary>
    public const string BadRange = "BadRange";

    /// <summary>The <c>If-Match</c> of a download names another <c>ETag</c>.</summary>
    public const string PreconditionFailed = "PreconditionFailed";

    /// <summary>
    /// The user is waiting until a host admits them or the conference opens. Send a new <c>join</c> every second.
    /// Before the start, the error also has <c>starts</c>, as Unix time in ms.
    /// </summary>
    public const string Waiting = "Waiting";

    /// <summary>A host has locked the conference, and the user has not been admitted or invited.</summary>
    public const string Locked = "Locked";

    /// <summary>The meeting has ended. It also ends the conference's stream.</summary>
    public const string Ended = "Ended";

    /// <summary>
    /// Ends a conference's stream, because another client of the same user has joined and taken the call over.
    /// </summary>
    public const string OtherDevice = "OtherDevice";

    /// <summary>Only a host of the conference may do this, or only the participant concerned.</summary>
    public const string NotHost = "NotHost";

    /// <summary>The action would remove the conference's only host.</summary>
    public const string LastHost = "LastHost";

    /// <summary>The server does not allow guests, so it makes no guest links.</summary>
    public const string NoGuests = "NoGuests";

    /// <summary>A host has revoked the guest link with which the client connected.</summary>
    public const string LinkRevoked = "LinkRevoked";

    /// <summary>The user is in a webinar's audience, and cannot send audio or video.</summary>
    public const string NotOnStage = "NotOnStage";

    /// <summary>Only a user who has raised their hand can be brought on stage.</summary>
    public const string NoRaisedHand = "NoRaisedHand";

    /// <summary>
    /// The action <c>send</c> names a kind of media that the conference's <c>media</c> does not allow.
    /// </summary>
    public const string MediaNotAllowed = "MediaNotAllowed";

    /// <summary>
    /// No node carries the conference yet, or the media server did not reply; the request may have taken effect. Wait
    /// briefly, and negotiate again with new commands. If the conference is too large for every node, the error's
    /// message gives the load figures.
    /// </summary>
    public const string MediaUnavailable = "MediaUnavailable";

    /// <summary>
    /// The media room, connection, stream or offer that the command refers to does not exist, for example after the
    /// conference has moved. Wait briefly, and negotiate again with new commands.
    /// </summary>
    public const string MediaNotThere = "MediaNotThere";

    /// <summary>
    /// The media server, or the network link between two zones, is full. Wait briefly, and negotiate again with new
    /// commands.
    /// </summary>
    public const string MediaFull = "MediaFull";

    /// <summary>
    /// The media request was rejected, and repeating it does not help. For example, the user has not joined, the
    /// conference does not allow that kind of media, or <c>publish</c> comes from a webinar's audience.
    /// </summary>
    public const string MediaRefused = "MediaRefused";

    /// <summary>
    /// An entity's rules rejected the command, and the error's message is their reason. For a deleted entity that is
    /// <c>Deleted</c>, also for a query or a stream.
    /// </summary>
    public const string Rejected = "Rejected";

    /// <summary>The kind of entity has no command of that name.</summary>
    public const string UnknownCommand = "UnknownCommand";

    /// <summary><c>data</c> does not fit the type of the entity's command.</summary>
    public const string BadData = "BadData";

    /// <summary>The connection already has 100 streams of entities.</summary>
    public const string TooManyEntities = "TooManyEntities";

    /// <summary>The sign-in is missing or was rejected. For <c>renew</c>, the new token was not accepted.</summary>
    /// <remarks>
    /// This client also reports the HTTP statuses 401 and 403 of a connection attempt with this code.
    /// </remarks>
    public const string NoUser = "NoUser";

    /// <summary>
    /// The sign-in has expired. Reconnect with new credentials; the server's authentication decides whether the user is
    /// still signed in.
    /// </summary>
    public const string Expired = "Expired";

    /// <summary>
    /// The application has signed the connection out, or its sign-in by Identity has ended. Reconnect as after
    /// <c>Expired</c>. The user also leaves the conferences in which they took part through this connection.
    /// </summary>
    public const string SignedOut = "SignedOut";

    /// <summary>
    /// The token of a <c>renew</c> is another user's. A client library also ends with this code when the server
    /// identifies it as a different user, for example because another user has signed in.
    /// </summary>
    public const string OtherUser = "OtherUser";

    /// <summary>
    /// The request's <c>Origin</c> is not the server's own, another node's, or listed in <c>Cluster:Origins</c>.
    /// </summary>
    public const string ForeignOrigin = "ForeignOrigin";

    /// <summary>The node or the user has reached a limit of connections. Try the next host, or retry later.</summary>
    public const string Full = "Full";

    /// <summary>This node cannot serve clients now. Try the next host.</summary>
    public const string NotServing = "NotServing";

    /// <summary>
    /// The session token is forged, has expired or is another user's, or a newer connection has presented it to this
    /// node, as after a user duplicates a browser tab. Reconnect without a token. For a file transfer, the URL has
    /// expired or is not this cluster's; request a new URL and retry.
    /// </summary>
    public const string BadToken = "BadToken";

    /// <summary>The server does not support the protocol version <c>v</c> of the hello.</summary>
    public const string BadVersion = "BadVersion";

    /// <summary>
    /// A frame is not a JSON object, has an unknown <c>op</c> or is a second hello. Or the hello is malformed, names
    /// more than 1,000 rooms, or has an invalid room name. The server closes the connection after ten bad frames, or
    /// after one before the hello.
    /// </summary>
    public const string BadFrame = "BadFrame";

    /// <summary>
    /// A client's frame exceeds 64 KiB, or its hello exceeds 1 MiB. The server closes the connection.
    /// </summary>
    public const string FrameTooLong = "FrameTooLong";

    /// <summary>
    /// The client reads too slowly: 1 MiB, or a single frame, stayed unsent for 30 s. The server closes the connection,
    /// and drops the <c>bye</c> if it cannot be sent within 2 s. Reconnect.
    /// </summary>
    public const string TooSlow = "TooSlow";

    /// <summary>
    /// The path of an HTTP request names an unknown kind of room. Or a report does not exist, has been decided, or is
    /// not the user's to decide.
    /// </summary>
    public const string NotFound = "NotFound";

    /// <summary>
    /// The content type or the encoding of an HTTP request's body is wrong. Send <c>application/json</c> in UTF-8.
    /// </summary>
    public const string NotJson = "NotJson";

    /// <summary>An HTTP request's body exceeds 64 KiB.</summary>
    public const string BodyTooLarge = "BodyTooLarge";

    /// <summary>
    /// The server lacks the feature, such as conferences or files. A WebSocket gets <c>BadCommand</c> instead.
    /// </summary>
    public const string NotHosted = "NotHosted";

    /// <summary>Reported by a client library: no host could be reached, or none accepted the client.</summary>
    public const string Unreachable = "Unreachable";

    /// <summary>
    /// Reported by a client library: the server has issued a new client id, for example after more than an hour
    /// offline, so the command cannot safely be resent. It may have taken effect.
    /// </summary>
    /// <remarks>See <see cref="ClientResetException"/>.</remarks>
    public const string ClientReset = "ClientReset";

    /// <summary>
    /// Reported by a client library: too many commands are already waiting for a connection. Nothing was sent.
    /// </summary>
    /// <remarks>The limit is <see cref="ClusterClientOptions.WaitingMax"/>.</remarks>
    public const string TooManyWaiting = "TooManyWaiting";

    /// <summary>
    /// Reported by a client library: a message has waited in the outbox for 23 hours, and is sent only if it is
    /// retried. It may have arrived, so let the user decide.
    /// </summary>
    public const string Outdated = "Outdated";

    /// <summary>Reported by a client library: an event handler threw, which ended the client.</summary>
    public const string HandlerFailed = "HandlerFailed";

    /// <summary>
    /// Reported by a client library: the client was disposed before the reply arrived. The command may have taken
    /// effect.
    /// </summary>
    public const string Disposed = "Disposed";
}
