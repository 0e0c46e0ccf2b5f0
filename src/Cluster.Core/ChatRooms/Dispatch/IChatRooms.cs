using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>Provides access to the cluster's chat rooms, on whichever node they run. Thread-safe.</summary>
/// <remarks>
/// <para>
/// Room and user names have 1 to 64 user-perceived characters, at most 256 bytes in UTF-8, and no control characters.
/// All other text lengths are in UTF-16 code units. <see cref="RoomName"/> builds the names of private rooms and direct
/// conversations. Each event in a room has a sequence number, which counts from 1 without gaps and also identifies a
/// message.
/// </para>
/// <para>
/// A command returns once its effect is on stable storage. If the room rejects it, <see cref="RoomReply.Refusal"/> has
/// the reason. A call is retried for <c>Cluster:Limits:AskTimeout</c> (5 seconds by default), and then throws a
/// <see cref="ChatRoomException"/> that says whether the command may have taken effect. Cancelling stops the wait; the
/// command may still take effect.
/// </para>
/// <para>
/// The application acts on behalf of its users, so a user's role in the room decides what they may do. To decorate this
/// service, derive from <see cref="DelegatingChatRooms"/>.
/// </para>
/// </remarks>
public interface IChatRooms
{
    /// <summary>Creates a room with the user as its owner.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">The user who becomes the owner.</param>
    /// <param name="title">
    /// The display title, at most 100 characters. If it is empty (the default), the room's name is shown.
    /// </param>
    /// <param name="topic">The topic, at most 1,000 characters; empty by default.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>The room's first sequence number; rejected if the room exists.</returns>
    /// <exception cref="ChatRoomException">
    /// No reply arrived in time. <see cref="ChatRoomException.MayHaveTakenEffect"/> says whether a change may have been
    /// stored.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// A name is invalid, or another argument is out of range. Nothing has changed.
    /// </exception>
    Task<RoomReply> CreateAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    );

    /// <summary>
    /// Makes the user a member. A public room that does not exist is created, with the user as its owner.
    /// </summary>
    /// <returns>
    /// The sequence number of the join, or of the earlier join if the user is already a member; rejected if the room is
    /// full.
    /// </returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>
    /// Ends the user's membership. A direct conversation is instead hidden from the user's room list until it gets a
    /// new message or the user joins it again.
    /// </summary>
    /// <returns>The sequence number of the leave, or 0 if the user was not a member.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Sends a message to a room.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">A member of the room.</param>
    /// <param name="text">The text, at most 8,000 UTF-16 code units.</param>
    /// <param name="once">
    /// The idempotency key, which the application keeps with the message; null (the default) for none. A retry with the
    /// same key within a day, even from another process, does not send the message twice, unless 65,536 other keys were
    /// used in the room since. Another message with a used key is rejected with <see cref="RoomRefusal.IdUsed"/>,
    /// and so is a retry after the message was edited or deleted.
    /// </param>
    /// <param name="cancel">Stops the wait; the message may still be sent.</param>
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
    /// <param name="room">The room's name.</param>
    /// <param name="user">The acting user.</param>
    /// <param name="act">The action.</param>
    /// <param name="whom">The target user; null if the action applies to the room.</param>
    /// <param name="text">
    /// The new title (at most 100 characters) or topic (at most 1,000), if the action sets one.
    /// </param>
    /// <param name="isAdmin">
    /// Whether the user has an owner's rights, even without being a member; false by default.
    /// </param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the change, or 0 if nothing changed; rejected if the user is not allowed to make it.
    /// </returns>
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

    /// <summary>
    /// Replaces the text of one of the user's messages. History reads return the new text from then on.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">The message's author.</param>
    /// <param name="seq">The message's sequence number.</param>
    /// <param name="text">The new text, at most 8,000 UTF-16 code units.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the change; rejected if the message does not exist or belongs to another user.
    /// </returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> EditAsync(string room, string user, long seq, string text, CancellationToken cancel = default);

    /// <summary>
    /// Deletes the message with the sequence number <paramref name="seq"/>, and removes its content from the database.
    /// Users can delete their own messages, and moderators any message.
    /// </summary>
    /// <returns>
    /// The sequence number of the change; rejected if the message does not exist or the user may not delete it.
    /// </returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> DeleteAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Adds a reaction to a message, or removes it.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">A member of the room.</param>
    /// <param name="seq">The message's sequence number.</param>
    /// <param name="emoji">One emoji of at most 16 UTF-16 code units.</param>
    /// <param name="isOff">True to remove the reaction; false (the default) to add it.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the change; rejected if the message does not exist or has too many reactions.
    /// </returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> ReactAsync(
        string room,
        string user,
        long seq,
        string emoji,
        bool isOff = false,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Returns up to 1,000 rooms that the user has joined or is invited to, the most recently active first.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Searches the user's rooms for a <see cref="SearchQuery.Text">text</see>, and returns the newest messages first.
    /// </summary>
    /// <remarks>
    /// This method reads up to 100 result pages. To search further, use the cursor of <see cref="FindMessagesAsync"/>.
    /// </remarks>
    /// <param name="user">The user. The search covers what they may read.</param>
    /// <param name="text">The text to find, 1 to 100 characters.</param>
    /// <param name="limit">The maximum number of messages, 1 to 100; 20 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<FoundMessage>> SearchAsync(
        string user,
        string text,
        int limit = 20,
        CancellationToken cancel = default
    );

    /// <summary>Returns the names of a room's members, in the database's sort order.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="behind">The name after which to continue; empty (the default) for the first page.</param>
    /// <param name="limit">The maximum number of users, 1 to 1,000; 100 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<string>> MembersAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Records that the user has read up to a sequence number. The read position never moves back, so a retry is safe.
    /// It also covers the ends of streamed messages that have followed that number, as far as the next message.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Returns a room's events after a sequence number, the oldest first.</summary>
    /// <param name="room">The room's name. A room that does not exist has no history.</param>
    /// <param name="after">The sequence number after which to start; 0 (the default) for the oldest event.</param>
    /// <param name="limit">The maximum number of events, 1 to 1,000; 100 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> HistoryAsync(
        string room,
        long after = 0,
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Streams a room's events as they happen, in order and without gaps, even while the room moves to another node.
    /// The stream ends when it is cancelled.
    /// </summary>
    /// <param name="room">The room. A room that does not exist yields nothing until it is created.</param>
    /// <param name="after">
    /// The sequence number after which to continue, 0 or more; null (the default) for new events only.
    /// </param>
    /// <param name="cancel">Ends the stream, as leaving the loop does.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    IAsyncEnumerable<RoomEntry> ListenAsync(string room, long? after = null, CancellationToken cancel = default);

    /// <summary>Returns whether the user is a member of the room.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<bool> IsMemberAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Pins a message. A room can have 50 pins. A deleted or expired message gives up its pin.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">A moderator or owner; in a direct conversation, either user.</param>
    /// <param name="seq">The message's sequence number.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the change, or 0 if nothing changed; rejected if there is no such message or the user
    /// lacks the role.
    /// </returns>
    /// <exception cref="ChatRoomException">
    /// No reply arrived in time, and the command may have taken effect.
    /// </exception>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task<RoomReply> PinMessageAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Unpins a message.</summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    Task<RoomReply> UnpinMessageAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Returns the pinned messages of a room with their current texts, the newest message first.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> PinnedMessagesAsync(string room, CancellationToken cancel = default);

    /// <summary>Sends a message that may be a reply, and may have files, a type and data.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">A member of the room.</param>
    /// <param name="message">The message.</param>
    /// <param name="once">The idempotency key, as in <see cref="SayAsync"/>; null (the default) for none.</param>
    /// <param name="cancel">Stops the wait; the message may still be sent.</param>
    /// <returns>
    /// The message's sequence number; rejected if the user is not a member, the text is too long, or a filter rejects
    /// it.
    /// </returns>
    /// <exception cref="ChatRoomException">
    /// No reply arrived in time, and the command may have taken effect.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// A name is invalid, or the data exceeds 8 KB or 16 levels of nesting.
    /// </exception>
    Task<RoomReply> SendAsync(
        string room,
        string user,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>Posts a system message, which has no user and no files. Clients cannot send system messages.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="message">The message, without files.</param>
    /// <param name="once">The idempotency key, as in <see cref="SayAsync"/>; null (the default) for none.</param>
    /// <param name="cancel">Stops the wait; the message may still be sent.</param>
    /// <returns>The message's sequence number; rejected if the room does not exist or is closed.</returns>
    /// <inheritdoc cref="SendAsync" path="/exception" />
    Task<RoomReply> PostSystemMessageAsync(
        string room,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>Replaces the text and the data of one of the user's messages. The message keeps its type.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">The message's author.</param>
    /// <param name="seq">The message's sequence number.</param>
    /// <param name="text">The new text, at most 8,000 UTF-16 code units.</param>
    /// <param name="data">The new JSON value, with the limits of <see cref="ChatMessage.Data"/>.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <inheritdoc cref="EditAsync" path="/returns" />
    /// <inheritdoc cref="SendAsync" path="/exception" />
    Task<RoomReply> EditWithDataAsync(
        string room,
        string user,
        long seq,
        string text,
        JsonElement data,
        CancellationToken cancel = default
    );

    /// <summary>Replaces the room's type and data.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">A moderator or owner; in a direct conversation, either user.</param>
    /// <param name="type">The application's type of the room, at most 64 characters; empty for none.</param>
    /// <param name="data">A JSON value, with the limits of <see cref="ChatMessage.Data"/>; null for none.</param>
    /// <param name="isAdmin">
    /// Whether the user has an owner's rights, even without being a member; false by default.
    /// </param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>The sequence number of the change; rejected if the user is not allowed to make it.</returns>
    /// <inheritdoc cref="SendAsync" path="/exception" />
    Task<RoomReply> SetDataAsync(
        string room,
        string user,
        string type,
        JsonElement? data,
        bool isAdmin = false,
        CancellationToken cancel = default
    );

    /// <summary>Returns a room's title, topic, type and data; null if the room does not exist.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomInfo?> InfoAsync(string room, CancellationToken cancel = default);

    /// <summary>Lists all public rooms, private rooms and direct conversations, in the database's sort order.</summary>
    /// <param name="after">The last room of the previous page; empty (the default) for the first page.</param>
    /// <param name="limit">The maximum number of rooms, 1 to 500; 100 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomInfo>> ListAsync(string after = "", int limit = 100, CancellationToken cancel = default);

    /// <summary>Returns a room's newest events before a sequence number, the oldest first.</summary>
    /// <param name="room">The room. A room that does not exist has no history.</param>
    /// <param name="before">
    /// The first sequence number of the previous page; by default the page ends with the newest event.
    /// </param>
    /// <param name="limit">The maximum number of events, 1 to 1,000; 100 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> HistoryBeforeAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Searches one room for a <see cref="SearchQuery.Text">text</see>, and returns the newest messages first.
    /// </summary>
    /// <param name="room">
    /// The room. The search ends when it has enough messages or reaches the beginning of the history.
    /// </param>
    /// <param name="text">The text to find, 1 to 100 characters.</param>
    /// <param name="before">
    /// The last sequence number of the previous page; 0 (the default) starts with the newest message.
    /// </param>
    /// <param name="limit">The maximum number of messages, 1 to 100; 20 by default.</param>
    /// <param name="cancel">Stops the search.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> SearchRoomAsync(
        string room,
        string text,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    );

    /// <summary>Returns a room's members with their roles, in the database's sort order.</summary>
    /// <inheritdoc cref="MembersAsync" path="/*[not(self::summary)]" />
    Task<IReadOnlyList<MemberRole>> RolesAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Notifies the room's clients that a member is typing. Delivery is not guaranteed. Call it every 5 seconds while
    /// the user types.
    /// </summary>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task TypingAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>
    /// Stores a file of 1 byte to <c>Cluster:Files:MaxSize</c> (25 MB by default). Within a day, the user may attach it
    /// to one message through <see cref="ChatMessage.Files"/>. A file that is not attached by then is removed.
    /// </summary>
    /// <exception cref="ChatRoomException">
    /// No reply arrived in time, the user is not a member, or the room is closed.
    /// </exception>
    /// <exception cref="ArgumentException">A name is invalid, or the file is empty or too large.</exception>
    Task<MessageFile> UploadAsync(
        string room,
        string user,
        string name,
        ReadOnlyMemory<byte> content,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Stores a file as <see cref="UploadAsync"/> does, without holding it in memory. A failure leaves no file behind.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="user">A member, who may then attach the file.</param>
    /// <param name="name">The file's name, without a path.</param>
    /// <param name="content">
    /// The content, which is read from its position to its end and left open. It need not be seekable.
    /// </param>
    /// <param name="length">The content's length in bytes, from 1 to <c>Cluster:Files:MaxSize</c>.</param>
    /// <param name="cancel">Aborts the upload.</param>
    /// <exception cref="ChatRoomException">
    /// No reply arrived in time, the user is not a member, or the room is closed.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// A name is invalid, or the length is 0, too large or different from the content's.
    /// </exception>
    Task<MessageFile> UploadFromAsync(
        string room,
        string user,
        string name,
        Stream content,
        long length,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Opens a file for reading. The caller disposes the stream. Returns null if no message of the room has a file with
    /// that id.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="fileId">The file's id.</param>
    /// <param name="offset">The position of the first byte to read, from 0 (the default) to the file's length.</param>
    /// <param name="cancel">Stops the wait for the stream.</param>
    /// <remarks>
    /// The stream cannot seek. It throws an <see cref="IOException"/> if the file store fails, or if the file is
    /// damaged or is deleted while it is read.
    /// </remarks>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<Stream?> OpenFileAsync(string room, string fileId, long offset = 0, CancellationToken cancel = default);

    /// <summary>Returns the content of a file; null if no message of the room has a file with that id.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<byte[]?> DownloadAsync(string room, string fileId, CancellationToken cancel = default);

    /// <summary>
    /// Searches the messages that a user may read, with filters and paging. A room of which the user is not a member
    /// has no results.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<SearchResult> FindMessagesAsync(string user, SearchQuery query, CancellationToken cancel = default);

    /// <summary>Lists the read and unread messages that mention a user in their chat rooms, the newest first.</summary>
    /// <param name="user">
    /// The user. Mentions by users whom they have blocked are left out, as are those from before they last joined.
    /// </param>
    /// <param name="before">
    /// The <see cref="SearchResult.Before"/> of the previous page; 0 (the default) starts with the newest message.
    /// </param>
    /// <param name="limit">The maximum number of messages, 1 to 100; 20 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<SearchResult> MentionsOfAsync(
        string user,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    );

    /// <summary>Lists the public rooms that have members.</summary>
    /// <param name="text">
    /// The text to find in a room's name, title and topic, at most 100 characters. It is matched like
    /// <see cref="SearchQuery.Text"/>. Empty (the default) lists all rooms.
    /// </param>
    /// <param name="after">
    /// The <see cref="DirectoryPage.Next"/> of the previous page; empty (the default) for the first page.
    /// </param>
    /// <param name="limit">The maximum number of rooms, 1 to 100; 50 by default.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<DirectoryPage> DirectoryAsync(
        string text = "",
        string after = "",
        int limit = 50,
        CancellationToken cancel = default
    );

    /// <summary>Returns the users who are invited to a room, in the database's sort order.</summary>
    /// <inheritdoc cref="MembersAsync" path="/*[not(self::summary)]" />
    Task<IReadOnlyList<string>> InvitedAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Blocks or unblocks a user. A blocked user cannot send direct messages to the blocking user, and their clients
    /// cannot invite the blocking user.
    /// </summary>
    /// <param name="user">The blocking user.</param>
    /// <param name="other">The user to block or unblock.</param>
    /// <param name="isOff">True to unblock; false (the default) to block.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the change in the two users' direct conversation, or 0 if nothing changed.
    /// </returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> BlockAsync(string user, string other, bool isOff = false, CancellationToken cancel = default);

    /// <summary>Returns up to 1,000 users whom a user has blocked.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<string>> BlockedAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Sends a streamed message, whose text readers see while it is written, and returns when the message has ended.
    /// See docs/assistants.md.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The first piece is sent at once, and later ones every 50 ms. A piece may end within a surrogate pair. Filters do
    /// not see the empty opening of the message, unless it has data.
    /// </para>
    /// <para>
    /// Deleting the message, or erasing its author, ends it without text. After its end, an edit may have 32,000 UTF-16
    /// code units, if it fits into a frame or request. Webhooks, notices and missed messages leave out a message that
    /// was deleted while it was open. One that ended before any text is not reported as missed.
    /// </para>
    /// </remarks>
    /// <param name="room">The room's name.</param>
    /// <param name="user">The author, who must be a member.</param>
    /// <param name="pieces">
    /// The pieces of the text, split anywhere, with up to 32,000 characters in all. The enumerator's token is cancelled
    /// when no more text is accepted. If the enumerator throws, the message ends as interrupted and this method
    /// rethrows the exception.
    /// </param>
    /// <param name="options">The message's other fields and its idempotency key; null (the default) for none.</param>
    /// <param name="cancel">Ends the message as interrupted, unless <see cref="StreamOptions.Attempt"/> is set.</param>
    /// <exception cref="TimeoutException">
    /// No piece arrived for five minutes. The message ends as interrupted.
    /// </exception>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<StreamResult> StreamAsync(
        string room,
        string user,
        IAsyncEnumerable<string> pieces,
        StreamOptions? options = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Ends an open streamed message, which keeps its text so far. The user must be its author, the author of the
    /// message that it replies to, or a moderator.
    /// </summary>
    /// <returns>The sequence number of the change, or 0 if the message was not open.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> StopMessageAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>
    /// Watches a streamed message. Yields the message with its text so far, again whenever the text grows, and a last
    /// time when the message has ended.
    /// </summary>
    /// <returns>One entry for a message that is not open, and none if there is no such message.</returns>
    IAsyncEnumerable<RoomEntry> WatchMessageAsync(string room, long seq, CancellationToken cancel = default);

    /// <summary>
    /// Returns the newest messages before an event, the oldest first, without the room's other events.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="before">
    /// The sequence number before which the page ends; by default it ends with the newest message.
    /// </param>
    /// <param name="limit">The maximum number of messages, 1 to 1,000; 100 by default.</param>
    /// <param name="reader">
    /// Limits the result to what this user may read, which is nothing if they are not a member. Null (the default)
    /// returns all messages.
    /// </param>
    /// <param name="cancel">Stops the wait.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> MessagesAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        string? reader = null,
        CancellationToken cancel = default
    );

    /// <summary>Replaces the text of a system message, and its data unless <paramref name="data"/> is null.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> EditSystemMessageAsync(
        string room,
        long seq,
        string text,
        JsonElement? data = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Creates a private room whose members may read the messages from before their join. That cannot be changed.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> CreateWithHistoryAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    );

    /// <summary>
    /// Deletes a public or private room with its messages, files and members. The user must be an owner, unless
    /// <paramref name="isAdmin"/> is set. The name can be used again at once.
    /// </summary>
    /// <remarks>
    /// The next room of that name inherits nothing but the count of sequence numbers. The tombstone has the room's
    /// name, the time and the user. Until the task <c>deleted-rooms</c> has removed the messages and files,
    /// <c>ListenAsync</c>, <c>WatchMessageAsync</c>, <c>OpenFileAsync</c> and a user's export still reach them.
    /// </remarks>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> DeleteRoomAsync(string room, string user, bool isAdmin = false, CancellationToken cancel = default);

    /// <summary>
    /// Like <see cref="RoomsOfAsync"/>, with each room's <see cref="OwnRoom.LastMessage"/>.
    /// </summary>
    /// <remarks>
    /// The last message is the newest that the user may read among the room's last 1,000 events. It has at most 200
    /// characters and one file, and neither data nor reactions. If it was deleted or erased, it is marked as deleted,
    /// and has no text.
    /// </remarks>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<OwnRoom>> InboxOfAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Returns how far the members of a room of up to 20 have read. It needs <see cref="InboxOptions.Receipts"/>.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<ReadReceipt>> ReceiptsAsync(string room, CancellationToken cancel = default);

    /// <summary>
    /// Chooses of which messages in a room a member is notified. It throws for a user who is no member.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task SetNotifyAsync(string room, string user, NotifyLevel level, CancellationToken cancel = default);

    /// <summary>
    /// Notifies a member of no message in a room until a time; null ends that. It throws for a user who is no member.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task MuteAsync(string room, string user, DateTimeOffset? until, CancellationToken cancel = default);
}
