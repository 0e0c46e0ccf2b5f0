using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>Reads and writes the rooms' tables directly, without involving a room's actor. Thread-safe.</summary>
/// <remarks>
/// A result of null or false means that the database is unavailable, unless the method documents that it throws in that
/// case.
/// </remarks>
internal interface IRoomStore
{
    /// <summary>
    /// The time before which events have expired and are not read, in milliseconds since 1970; 0 if events never
    /// expire.
    /// </summary>
    long OldestUnixMs => 0;

    /// <summary>Returns the committed events after a sequence number, in order and without a gap.</summary>
    /// <exception cref="InvalidDataException">
    /// A newer release wrote one of the events. The message names the fix.
    /// </exception>
    Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit);

    /// <inheritdoc cref="RoomJournal.MessagesAsync" path="/summary" />
    Task<IReadOnlyList<RoomItem>?> MessagesAsync(string room, long after, long last, int limit, bool newest);

    /// <summary>Reads events, without those of a deleted room of the same name.</summary>
    Task<IReadOnlyList<RoomItem>?> ReadCurrentAsync(string room, long after, int limit);

    /// <summary>Returns the stored draft of a user's open message; an empty list if there is none.</summary>
    Task<IReadOnlyList<Draft>?> DraftAsync(string room, long seq, string user);

    /// <summary>
    /// Returns a user's rooms like <see cref="OwnRooms.ListAsync"/>, with the unread counts corrected by
    /// <see cref="UnreadCounts"/>.
    /// </summary>
    Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user, ListPart part);

    /// <summary>
    /// Like <see cref="RoomsOfAsync"/>, for a client. The user's connections share reads, and frequent requests are
    /// delayed.
    /// </summary>
    Task<IReadOnlyList<OwnRoom>?> RoomsForClientAsync(string user, ListPart part) => RoomsOfAsync(user, part);

    /// <inheritdoc cref="StoredMemberships.ReadAsync" path="/summary" />
    Task<IReadOnlyList<StoredMembership>?> MembershipsAsync(
        string user,
        IReadOnlyList<(string Room, long After)> cursors
    ) => Task.FromResult<IReadOnlyList<StoredMembership>?>([]);

    /// <summary>
    /// Returns the messages before a journal position that mention a user, in those of their chat rooms that a filter
    /// allows.
    /// </summary>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    Task<MentionPage> MentionsOfAsync(string user, long before, int limit, RoomFilter? allowed);

    /// <summary>
    /// Returns a page of a room's members, or of its invited users, ordered by name and starting after a name.
    /// </summary>
    Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string after, int limit, bool invited = false);

    /// <summary>
    /// Returns the users whom a user has blocked. If <paramref name="other"/> is given, only that user is checked.
    /// </summary>
    Task<IReadOnlyList<string>?> BlockedByAsync(string user, string other = "");

    /// <summary>
    /// Returns the room's persistence id if the user's invitation to it came from a blocked user; otherwise an empty
    /// list.
    /// </summary>
    Task<IReadOnlyList<string>?> BlockedInvitationAsync(string user, string room);

    /// <inheritdoc cref="BlockedInvitations.SendersAsync" />
    Task<IReadOnlyList<string>?> InvitersAsync(string user, string room);

    /// <summary>
    /// Waits for the reply to a leave or join of a conversation. After a leave it hides the conversation from the
    /// user's list, and after a join it shows the conversation again. Calls take effect in the order in which they were
    /// made.
    /// </summary>
    Task<bool> HideOrShowAsync(string room, RoomCommand command, Task<RoomReply> reply);

    /// <summary>Returns a chat room's description; an empty list if the room does not exist.</summary>
    Task<IReadOnlyList<RoomInfo>?> DescribeAsync(string room);

    /// <summary>Returns a page of the chat rooms after a key.</summary>
    Task<IReadOnlyList<RoomInfo>?> ListAsync(string after, int limit);

    /// <summary>Returns a page of the public rooms after a name.</summary>
    /// <remarks>
    /// <paramref name="isWanted"/> is given a room's name, title and topic. A room that it rejects has no further
    /// description, and so no members. With it, deleted rooms are listed in the same way.
    /// </remarks>
    Task<IReadOnlyList<RoomInfo>?> ListPublicAsync(string after, int limit, Func<RoomInfo, bool>? isWanted = null);

    /// <summary>Returns the stored display names of those users who have one.</summary>
    Task<IReadOnlyList<(string User, string Name)>?> DisplayNamesAsync(IReadOnlyCollection<string> users);

    /// <inheritdoc cref="DisplayNames.SuccessorsAsync" />
    Task<IReadOnlyList<(string Former, string User)>?> SuccessorsAsync(IReadOnlyCollection<string> ids);

    /// <summary>Stores the names that the user directory has given to a client, by user id.</summary>
    /// <param name="names">The names.</param>
    /// <param name="onLeftOut">Called for each user whose name is not stored, because they are in no room.</param>
    Task<bool> SetDirectoryNamesAsync(IReadOnlyDictionary<string, string> names, Action<string> onLeftOut);

    /// <summary>Returns a user's encrypted claims; an empty list if none are stored.</summary>
    Task<IReadOnlyList<string>?> ClaimsAsync(string user);

    /// <summary>Replaces a user's encrypted claims.</summary>
    Task<bool> SetClaimsAsync(string user, string data);

    /// <summary>Returns the users who have blocked a user.</summary>
    Task<IReadOnlyList<string>?> BlockersOfAsync(string user);

    /// <summary>Returns those of some users who are members of a room that a user is in, or is invited to.</summary>
    Task<IReadOnlyList<string>?> RoommatesAsync(string user, IReadOnlyCollection<string> others);

    /// <summary>Returns the users who are banned from a chat room, in ordinal order.</summary>
    Task<IReadOnlyList<string>?> BannedAsync(string room);

    /// <summary>See <see cref="DisplayNames.BearersAsync"/>.</summary>
    Task<IReadOnlyList<string>?> BearersOfNameAsync(string name);

    /// <summary>Returns the one claim that gives default user ids. The first caller decides it.</summary>
    Task<IReadOnlyList<string>?> UserIdSourceAsync(string claim);

    /// <summary>Stores a display name.</summary>
    Task<bool> SetDisplayNameAsync(string user, string name);

    /// <summary>See <see cref="InboxQueries.WithLastMessagesAsync"/>.</summary>
    Task<IReadOnlyList<OwnRoom>?> WithLastMessagesAsync(IReadOnlyList<OwnRoom> entries);

    /// <summary>See <see cref="VisiblePreviews.WithVisibleLastAsync"/>.</summary>
    Task<IReadOnlyList<OwnRoom>?> WithVisibleLastAsync(string user, IReadOnlyList<OwnRoom> entries) =>
        Task.FromResult<IReadOnlyList<OwnRoom>?>(entries);

    /// <summary>See <see cref="InboxQueries.ReceiptsAsync"/>.</summary>
    Task<IReadOnlyList<ReadReceipt>?> ReceiptsAsync(string room);

    /// <summary>See <see cref="ThreadReader.ReadAsync"/>.</summary>
    Task<IReadOnlyList<MessageThread>?> ThreadsAsync(string room, IReadOnlyList<long> seqs, long last);

    /// <summary>See <see cref="NotifyChoices.Set"/>.</summary>
    Task<bool> SetNotifyAsync(string room, string user, NotifyLevel? level, long? mutedUntilUnixMs, CommandId id);
}
