using System.Runtime.CompilerServices;
using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>Provides access to the cluster's chat rooms, on whichever node they run. Thread-safe.</summary>
/// <remarks>
/// Room and user names have 1 to 64 characters and no control characters; <see cref="RoomName"/> builds the names of rooms that
/// are not public. Each call ends with a reply, whose effect is on stable storage, or with a <see cref="ChatRoomException"/> that
/// says whether the command may have taken effect. Cancelling stops only the wait. The application acts on behalf of its users: a
/// user's role in the room decides what they may do. To decorate this service, derive from <see cref="DelegatingChatRooms"/>.
/// </remarks>
public interface IChatRooms
{
    /// <summary>Creates a room with the user as its owner.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">The user's name.</param>
    /// <param name="title">The display title, at most 100 characters; if empty, the room's name is used.</param>
    /// <param name="topic">The topic, at most 1,000 characters.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The room's first sequence number; rejected if the room exists.</returns>
    /// <exception cref="ChatRoomException">No reply arrived.</exception>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task<RoomReply> CreateAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    );

    /// <summary>Makes the user a member. A public room that does not exist is created, with the user as its owner.</summary>
    /// <returns>
    /// The sequence number of the join, or of the earlier join if the user is already a member; rejected if the room is full.
    /// </returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Ends the user's membership. A direct conversation is hidden from the user's list until its next message, or their join.</summary>
    /// <returns>The sequence number of the leave, or 0 if the user was not a member.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Sends a message to a room.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">A member of the room.</param>
    /// <param name="text">At most 8,000 UTF-16 code units.</param>
    /// <param name="once">
    /// An idempotency key that the application keeps with the message. A retry with the same key within a day, even from another
    /// process, does not send the message twice, unless 65,536 other keys were used in the room since. The key alone counts: a call with a
    /// used key returns the first message's sequence number, even if its text or user differs.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The message's sequence number; rejected if the user is not a member or the text is too long.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> SayAsync(
        string room,
        string user,
        string text,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>Changes the room, or a user's membership or role in it.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">The acting user.</param>
    /// <param name="act">The action.</param>
    /// <param name="whom">The target user; null if the action applies to the room.</param>
    /// <param name="text">A title or topic.</param>
    /// <param name="isAdmin">Whether the user has an owner's rights, even without being a member.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change, or 0 if nothing changed; rejected if the user is not allowed to make it.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> DoAsync(
        string room,
        string user,
        RoomAct act,
        string? whom = null,
        string text = "",
        bool isAdmin = false,
        CancellationToken cancel = default
    );

    /// <summary>Replaces the text of one of the user's messages, in earlier history pages too.</summary>
    /// <returns>The sequence number of the change; rejected if the message does not exist or belongs to another user.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> EditAsync(string room, string user, long seq, string text, CancellationToken cancel = default);

    /// <summary>Deletes a message, in the database too. Users can delete their own messages, and moderators any message.</summary>
    /// <inheritdoc cref="EditAsync" path="/returns" />
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> DeleteAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Adds or removes a reaction to a message. The emoji has at most 16 UTF-16 code units.</summary>
    /// <inheritdoc cref="EditAsync" path="/returns" />
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> ReactAsync(
        string room,
        string user,
        long seq,
        string emoji,
        bool isOff = false,
        CancellationToken cancel = default
    );

    /// <summary>Returns up to 1,000 rooms that the user has joined or is invited to, the most recently active first.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default);

    /// <summary>Searches the user's rooms for a <see cref="SearchQuery.Text">text</see>, and returns the newest messages first.</summary>
    /// <remarks>It reads up to 100 pages of <see cref="FindMessagesAsync"/>, which has a cursor to go further.</remarks>
    /// <param name="user">The user. The search covers what they may read.</param>
    /// <param name="text">1 to 100 characters.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<FoundMessage>> SearchAsync(
        string user,
        string text,
        int limit = 20,
        CancellationToken cancel = default
    );

    /// <summary>Returns the names of a room's members, in the database's sort order.</summary>
    /// <param name="room">The room.</param>
    /// <param name="behind">The name after which to continue; empty to start at the beginning.</param>
    /// <param name="limit">1 to 1,000.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<string>> MembersAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>Records that the user has read up to a sequence number. The position never moves back.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Returns a room's events after a sequence number, the oldest first.</summary>
    /// <param name="room">The room. A room that does not exist has no history.</param>
    /// <param name="after">0 for all.</param>
    /// <param name="limit">1 to 1,000.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> HistoryAsync(
        string room,
        long after = 0,
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Streams a room's events as they happen, in order and without gaps, even while the room moves to another node. The stream
    /// ends when it is cancelled.
    /// </summary>
    /// <param name="room">The room. A room that does not exist yields nothing until it is created.</param>
    /// <param name="after">The sequence number after which to continue; null starts now.</param>
    /// <param name="cancel">Ends the stream, as leaving the loop does.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    IAsyncEnumerable<RoomEntry> ListenAsync(string room, long? after = null, CancellationToken cancel = default);

    /// <summary>Whether the user is a member.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<bool> IsMemberAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Pins a message. A room keeps its 50 newest pins, and a deleted message is unpinned.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">A moderator or owner; in a direct conversation, either user.</param>
    /// <param name="seq">The message's sequence number.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the change, or 0 if nothing changed; rejected if there is no such message or the user may not.
    /// </returns>
    /// <exception cref="ChatRoomException">There was no answer, or a member of the cluster runs a release without pins.</exception>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task<RoomReply> PinMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Unpins a message.</summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    Task<RoomReply> UnpinMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>The pinned messages of a room as they read now, the newest message first.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> PinnedMessagesAsync(string room, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Sends a message that may be a reply, and may have files, a type and data.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">A member of the room.</param>
    /// <param name="message">The message.</param>
    /// <param name="once">An idempotency key, as in <see cref="SayAsync"/>.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The message's sequence number; rejected if the user is not a member, the text is too long, or a filter says so.</returns>
    /// <exception cref="ChatRoomException">There was no answer, or a member of the cluster runs a release without data.</exception>
    /// <exception cref="ArgumentException">A name is invalid, or the data is too large or nested too deeply.</exception>
    Task<RoomReply> SendAsync(
        string room,
        string user,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Posts a message of the server. It has no user and no files, and no client can send one.</summary>
    /// <returns>The message's sequence number; rejected if the room does not exist or is closed.</returns>
    /// <inheritdoc cref="SendAsync" path="/exception" />
    Task<RoomReply> PostSystemMessageAsync(
        string room,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Replaces the text and the data of one of the user's messages. Its type stays.</summary>
    /// <inheritdoc cref="EditAsync" path="/returns" />
    /// <inheritdoc cref="SendAsync" path="/exception" />
    Task<RoomReply> EditWithDataAsync(
        string room,
        string user,
        long seq,
        string text,
        JsonElement data,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Replaces the room's type and data.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">A moderator or owner; in a direct conversation, either user.</param>
    /// <param name="type">At most 64 characters; empty for none.</param>
    /// <param name="data">As <see cref="ChatMessage.Data"/>; null for none.</param>
    /// <param name="isAdmin">Whether the user has an owner's rights, even without being a member.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change; rejected if the user is not allowed to make it.</returns>
    /// <inheritdoc cref="SendAsync" path="/exception" />
    Task<RoomReply> SetDataAsync(
        string room,
        string user,
        string type,
        JsonElement? data,
        bool isAdmin = false,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Returns a room's title, topic, type and data; null if the room does not exist.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomInfo?> InfoAsync(string room, CancellationToken cancel = default) => throw Unsupported();

    /// <summary>Lists all public rooms, private rooms and direct conversations, in the database's sort order.</summary>
    /// <param name="after">The last room of the previous page; empty to start at the beginning.</param>
    /// <param name="limit">1 to 500.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomInfo>> ListAsync(string after = "", int limit = 100, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Returns a room's newest events before a sequence number, the oldest first.</summary>
    /// <param name="room">The room. A room that does not exist has no history.</param>
    /// <param name="before">The first sequence number of the previous page; by default the page ends with the newest event.</param>
    /// <param name="limit">1 to 1,000.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> HistoryBeforeAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Searches one room for a <see cref="SearchQuery.Text">text</see>, and returns the newest messages first.</summary>
    /// <param name="room">The room. The search ends when it has enough messages or reaches the beginning of the history.</param>
    /// <param name="text">1 to 100 characters.</param>
    /// <param name="before">The last sequence number of the previous page; 0 to start with the newest message.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops the search.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> SearchRoomAsync(
        string room,
        string text,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Returns a room's members with their roles, in the database's sort order.</summary>
    /// <inheritdoc cref="MembersAsync" path="/*[not(self::summary)]" />
    Task<IReadOnlyList<MemberRole>> RolesAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Shows the room's clients that a member is typing. It may get lost; repeat it every 5 seconds.</summary>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task TypingAsync(string room, string user, CancellationToken cancel = default) => throw Unsupported();

    /// <summary>
    /// Stores a file of up to <c>Cluster:Files:MaxSize</c>. Within a day the user may attach it to one message, by
    /// <see cref="ChatMessage.Files"/>.
    /// </summary>
    /// <exception cref="ChatRoomException">There was no answer, the user is not a member, or the room is closed.</exception>
    /// <exception cref="ArgumentException">A name is invalid, or the file is empty or too large.</exception>
    Task<MessageFile> UploadAsync(
        string room,
        string user,
        string name,
        ReadOnlyMemory<byte> content,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>As <see cref="UploadAsync"/>, without holding the file in memory. After a failure there is no file.</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">A member, who may then attach the file.</param>
    /// <param name="name">What the file is called.</param>
    /// <param name="content">Read from its position to its end, and left open. It need not seek.</param>
    /// <param name="length">How many bytes that is.</param>
    /// <param name="cancel">Ends the upload.</param>
    /// <exception cref="ChatRoomException">There was no answer, the user is not a member, or the room is closed.</exception>
    /// <exception cref="ArgumentException">A name is invalid, or the length is 0, too large or not that of the content.</exception>
    Task<MessageFile> UploadFromAsync(
        string room,
        string user,
        string name,
        Stream content,
        long length,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Opens the content of a file, which the caller disposes; null if no message of the room has a file with that id.</summary>
    /// <param name="room">The room.</param>
    /// <param name="fileId">The file's id.</param>
    /// <param name="offset">The first byte, from 0 to the file's length.</param>
    /// <param name="cancel">Ends the wait for the stream.</param>
    /// <remarks>
    /// The stream cannot seek. It throws an <see cref="IOException"/> if the store fails, or the file is damaged or deleted meanwhile.
    /// </remarks>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<Stream?> OpenFileAsync(string room, string fileId, long offset = 0, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Returns the content of a file; null if no message of the room has a file with that id.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<byte[]?> DownloadAsync(string room, string fileId, CancellationToken cancel = default) => throw Unsupported();

    /// <summary>Searches what a user may read, with filters and pages. A room of which the user is no member has no results.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<SearchResult> FindMessagesAsync(string user, SearchQuery query, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Lists the read and unread messages that mention a user in their chat rooms, the newest first.</summary>
    /// <param name="user">The user. Mentions by users whom they have blocked are left out, as are those from before they last joined.</param>
    /// <param name="before">The <see cref="SearchResult.Before"/> of the previous page; 0 starts with the newest message.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<SearchResult> MentionsOfAsync(
        string user,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Lists the public rooms that have members.</summary>
    /// <param name="text">Looked for in name, title and topic, as <see cref="SearchQuery.Text"/> is; empty for all.</param>
    /// <param name="after">The <see cref="DirectoryPage.Next"/> of the previous page; empty to start at the beginning.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<DirectoryPage> DirectoryAsync(
        string text = "",
        string after = "",
        int limit = 50,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Returns the users who are invited to a room, in the database's sort order.</summary>
    /// <inheritdoc cref="MembersAsync" path="/*[not(self::summary)]" />
    Task<IReadOnlyList<string>> InvitedAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Keeps another user from writing to this one directly, and their clients from inviting this one; or ends that.</summary>
    /// <returns>The sequence number of the change in their conversation, or 0 if nothing changed.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> BlockAsync(string user, string other, bool isOff = false, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Returns up to 1,000 users whom a user has blocked.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<string>> BlockedAsync(string user, CancellationToken cancel = default) => throw Unsupported();

    /// <summary>Sends a message that readers see grow, and returns when it has ended (docs/streaming.md).</summary>
    /// <param name="room">The room.</param>
    /// <param name="user">The author, who must be a member.</param>
    /// <param name="pieces">
    /// Up to 32,000 characters in all, split anywhere. Its token is cancelled when no more is taken. If it throws, the message is
    /// interrupted and this method throws the same.
    /// </param>
    /// <param name="options">Null for none.</param>
    /// <param name="cancel">Interrupts the message; see <see cref="StreamOptions.Attempt"/>.</param>
    /// <exception cref="TimeoutException">No piece came for five minutes. The message is interrupted.</exception>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<StreamResult> StreamAsync(
        string room,
        string user,
        IAsyncEnumerable<string> pieces,
        StreamOptions? options = null,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Ends an open message with its text so far. Its author, the author of the message that it replies to, and moderators may.</summary>
    /// <returns>The sequence number of the change, or 0 if the message was not open.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> StopMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Returns a message with its text so far, again whenever that grows, and last as it has ended.</summary>
    /// <returns>One entry for a message that is not open, and none if there is no such message.</returns>
    IAsyncEnumerable<RoomEntry> WatchMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        throw Unsupported();

    /// <summary>Returns the newest messages before an event, the oldest first, without the room's other events.</summary>
    /// <param name="room">The room.</param>
    /// <param name="before">A sequence number.</param>
    /// <param name="limit">1 to 1,000.</param>
    /// <param name="reader">Returns only what this user may read, and nothing if they are no member. Null returns all.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> MessagesAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        string? reader = null,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>Replaces the text of a system message, and its data if that is given.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> EditSystemMessageAsync(
        string room,
        long seq,
        string text,
        JsonElement? data = null,
        CancellationToken cancel = default
    ) => throw Unsupported();

    /// <summary>The default body of members that were added after 0.2.0, so that earlier implementations still compile and load.</summary>
    private NotSupportedException Unsupported([CallerMemberName] string member = "") =>
        new(
            $"{GetType().Name} does not implement {nameof(IChatRooms)}.{member}. Implement it, or derive a decorator from DelegatingChatRooms."
        );
}
