using ActorCluster.Chat;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.ChatRooms;

/// <summary>The chat rooms of the cluster, wherever they live. Thread-safe.</summary>
/// <remarks>
/// Names of rooms and users have 1 to 64 characters, none of them a control character; <see cref="RoomName"/> makes those of rooms that are not public. Each call ends in an answer, which is on
/// stable storage, or in a <see cref="ChatRoomException"/> that says whether it may have taken effect. Who cancels ends only his waiting. A program speaks for its users: what a user may do is
/// decided by his role in the room.
/// </remarks>
public interface IChatRooms
{
    /// <summary>Makes a room, with the user as its owner.</summary>
    /// <param name="room">Which.</param>
    /// <param name="user">Who.</param>
    /// <param name="title">What it is shown as, 100 characters at most; empty: its name.</param>
    /// <param name="topic">What it is about, 1,000 characters at most.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <returns>Its first sequence; refused where the room exists.</returns>
    /// <exception cref="ChatRoomException">There was no answer.</exception>
    /// <exception cref="ArgumentException">A name is not as above.</exception>
    Task<RoomReply> CreateAsync(string room, string user, string title = "", string topic = "", CancellationToken cancel = default);

    /// <summary>Makes the user a member; a new public room is made, with him as its owner.</summary>
    /// <returns>The sequence since which he is one, of an earlier join where he is one already; refused where the room is full.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Ends the user's membership.</summary>
    /// <returns>The sequence of it, 0 where he was no member.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default);

    /// <summary>Says something in a room.</summary>
    /// <param name="room">Which.</param>
    /// <param name="user">A member of it.</param>
    /// <param name="text">At most 8,000 UTF-16 code units.</param>
    /// <param name="once">A key that the program keeps with what it says: called again with it within a day, also by another process, the text is not said twice, unless 65,536 other keys were used in the room since.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <returns>The message's sequence; refused where the user is no member or the text too long.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> SayAsync(string room, string user, string text, Guid? once = null, CancellationToken cancel = default);

    /// <summary>The user changes the room, or how somebody stands to it.</summary>
    /// <param name="room">Which.</param>
    /// <param name="user">Who does it.</param>
    /// <param name="act">What.</param>
    /// <param name="whom">To whom; null where it concerns the room.</param>
    /// <param name="text">A title or topic.</param>
    /// <param name="isAdmin">He may do what an owner may, member or not.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <returns>The sequence of it, 0 where it was so already; refused where he may not.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> DoAsync(string room, string user, RoomAct act, string? whom = null, string text = "", bool isAdmin = false, CancellationToken cancel = default);

    /// <summary>Gives a message of the user's another text, in old pages of the history too.</summary>
    /// <returns>The sequence of the change; refused where there is no such message, or it is another's.</returns>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> EditAsync(string room, string user, long seq, string text, CancellationToken cancel = default);

    /// <summary>Deletes a message, in the store too: the user's own, or as a moderator anybody's.</summary>
    /// <inheritdoc cref="EditAsync" path="/returns" />
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> DeleteAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>Reacts to a message by an emoji of 16 UTF-16 code units at most, or takes that back.</summary>
    /// <inheritdoc cref="EditAsync" path="/returns" />
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<RoomReply> ReactAsync(string room, string user, long seq, string emoji, bool isOff = false, CancellationToken cancel = default);

    /// <summary>Rooms that the user is in or invited to, 1,000 at most; those come first in which something happened last.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default);

    /// <summary>Messages with a text in the user's rooms, the newest first. Its case does not count.</summary>
    /// <param name="user">Whose rooms: the 100 in which something happened last, and the newest 1,000 messages of each.</param>
    /// <param name="text">1 to 100 characters.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<FoundMessage>> SearchAsync(string user, string text, int limit = 20, CancellationToken cancel = default);

    /// <summary>Names of a room's members, in the store's order.</summary>
    /// <param name="room">Which.</param>
    /// <param name="behind">The last name that is known already; empty for the beginning.</param>
    /// <param name="limit">1 to 1,000.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<string>> MembersAsync(string room, string behind = "", int limit = 100, CancellationToken cancel = default);

    /// <summary>The user has read up to there; never goes back.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default);

    /// <summary>What happened in a room behind a sequence, the oldest first.</summary>
    /// <param name="room">Which; one that nobody has made has no history.</param>
    /// <param name="after">0 for all.</param>
    /// <param name="limit">1 to 1,000.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    Task<IReadOnlyList<RoomEntry>> HistoryAsync(string room, long after = 0, int limit = 100, CancellationToken cancel = default);

    /// <summary>What happens in a room, as it happens, in order and without a gap, also while the room moves. It ends when it is cancelled.</summary>
    /// <param name="room">Which; one that nobody has made is silent until somebody does.</param>
    /// <param name="after">The last sequence that is known already, to go on from; null begins now.</param>
    /// <param name="cancel">Ends it, as leaving the loop does.</param>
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
    /// <returns>The sequence number of the change, or 0 if nothing changed; rejected if there is no such message or the user may not.</returns>
    /// <exception cref="ChatRoomException">There was no answer, or a member of the cluster runs a release without pins.</exception>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task<RoomReply> PinMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        Calls.CommandAsync(Calls.KeyOf(room), new PinCommand(ChatNames.User(user), seq), once: null, cancel);

    /// <summary>Unpins a message.</summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    Task<RoomReply> UnpinMessageAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        Calls.CommandAsync(Calls.KeyOf(room), new PinCommand(ChatNames.User(user), seq, IsOff: true), once: null, cancel);

    /// <summary>The pinned messages of a room as they read now, the newest message first.</summary>
    /// <inheritdoc cref="CreateAsync" path="/exception" />
    async Task<IReadOnlyList<RoomEntry>> PinnedMessagesAsync(string room, CancellationToken cancel = default)
    {
        var page = await Calls.SendAsync("", new PinnedMessagesRequest(Calls.KeyOf(room)), cancel).ConfigureAwait(false);
        return [.. page.Found.Select(found => RoomEntry.From(found.Item))];
    }

    /// <summary>Members that are added after a release need a default body, so that applications' own implementations still compile.</summary>
    private TrustedCalls Calls => (this as ChatRoomClient)?.Calls ?? throw new NotSupportedException($"{GetType().Name} does not implement this member.");
}
