using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Commands;

/// <summary>What gateway and relays need of whatever runs the rooms and knows who is online. Thread-safe; no call blocks.</summary>
internal interface IChatHost
{
    /// <summary>For <c>after</c> of <see cref="ExecuteAsync"/>: the command follows no other one.</summary>
    const long Unordered = -1;

    /// <summary>Whether this node can serve.</summary>
    HostState State { get; }

    /// <summary>Members that are up, the oldest first.</summary>
    ImmutableArray<ChatNode> Nodes { get; }

    /// <summary>Rooms by what the former engine called them, where two of its names are one here: whoever goes on using such a name is to find his room.</summary>
    IReadOnlyDictionary<string, string> FormerNames { get; }

    /// <summary>Carries a command to its room, repeating it by its id until it is answered; durable when the task completes.</summary>
    /// <param name="room">Name of the room.</param>
    /// <param name="command">What is asked.</param>
    /// <param name="id">Makes a repeat harmless.</param>
    /// <param name="after">Sequence of the client's command that the room must have handled before; 0 for the first, <see cref="Unordered"/> for none.</param>
    /// <returns>The room's answer, refusals included.</returns>
    /// <exception cref="HostException">There was none within the limit of an ask; the kind says whether it may have taken effect.</exception>
    /// <remarks>Takes its place in the room's order when it is called, not when it is awaited.</remarks>
    Task<RoomReply> ExecuteAsync(string room, RoomCommand command, CommandId id, long after);

    /// <summary>Whether the user is a member, and the newest sequence: nothing that was acknowledged before the call is missing. On demand with what he may know of a conference.</summary>
    /// <exception cref="HostException">As above; nothing takes effect.</exception>
    Task<RoomStanding> StandingAsync(string room, string user, bool withConference = false);

    /// <summary>Asks to be told of what commits from now on. A relay repeats it every 2 s; a room forgets who has not for 15 s.</summary>
    void Follow(string room, IRoomListener listener);

    /// <summary>The listener wants to be told no more.</summary>
    void Unfollow(string room, IRoomListener listener);

    /// <summary>Committed items behind a sequence, in order, without a gap; null: the store is away.</summary>
    /// <exception cref="InvalidDataException">An item was written by a newer release; the message says so, and the mend.</exception>
    Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit);

    /// <summary>A person's rooms and conferences, and those that he is invited to; null: the store is away.</summary>
    Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user);

    /// <summary>Messages with a text in all rooms of a person, the newest first; null: the store is away.</summary>
    Task<IReadOnlyList<(string Room, RoomItem Item)>?> SearchAsync(string user, string text, int limit);

    /// <summary>Messages with a text in one room, the newest first, and before which sequence to go on (0: that was all); null: the store is away.</summary>
    Task<(IReadOnlyList<RoomItem> Found, long Before)?> SearchAsync(string room, string text, long before, long from, int limit);

    /// <summary>Members of a room behind a name, by name; null: the store is away.</summary>
    Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string behind, int limit);

    /// <summary>Notes that a member has read a room up to an event; false: the store is away.</summary>
    Task<bool> ReadUpToAsync(string room, string user, long seq);

    /// <summary>Tells those who follow the room that a member writes something. It may get lost.</summary>
    void Type(string room, string user);

    /// <summary>Called with a user who is connected here and whose list of rooms has changed by what somebody else did. It may get lost.</summary>
    event Action<string>? RoomsChanged;

    /// <summary>The store may have lost commits: nothing that was read from it, or sent to clients, can be relied on.</summary>
    event Action? WentBack;

    /// <summary>The time of the oldest event that may be read, in milliseconds since 1970.</summary>
    long OldestUnixMs => 0;

    /// <summary>A connection of the user began on this node.</summary>
    void Connected(string user);

    /// <summary>One ended.</summary>
    void Disconnected(string user);

    /// <summary>What others may know of these people, each once, in ordinal order.</summary>
    /// <exception cref="HostException">As above; nothing takes effect.</exception>
    Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users);

    /// <summary>Somebody says something of himself; durable when the task completes.</summary>
    /// <returns>True.</returns>
    /// <exception cref="HostException">As above.</exception>
    Task<bool> SetPresenceAsync(string user, Availability show, string text);

    /// <summary>Sets whom a listener watches, in place of those before; nobody ends it.</summary>
    void Watch(IPresenceListener listener, IReadOnlyList<string> users);
}

/// <summary>Whether a node can serve.</summary>
internal enum HostState
{
    /// <summary>It has not joined yet, or its life has ended.</summary>
    NotServing,

    /// <summary>It can.</summary>
    Serving,

    /// <summary>It can, but its store does not answer: nothing new is taken, pages come from memory, marked as stale.</summary>
    StoreAway,
}

/// <summary>A member as clients are told of it.</summary>
/// <param name="Name">Node name.</param>
/// <param name="Url">Where clients reach it; empty for nowhere.</param>
/// <param name="Description">For people.</param>
internal sealed record ChatNode(string Name, string Url, string Description = "");

/// <summary>What a room says of a user.</summary>
/// <param name="JoinedSeq">Sequence of the join, 0 for no member.</param>
/// <param name="Head">Newest committed sequence.</param>
/// <param name="Members">How many there are.</param>
/// <param name="Conference">What the user may know of a conference; null for nothing.</param>
internal sealed record RoomStanding(long JoinedSeq, long Head, int Members, ConferenceState? Conference = null)
{
    /// <summary>Sequence of the first event that he may read.</summary>
    public long ReadsFrom { get; init; } = 1;

    /// <summary>The time of the newest event, in milliseconds since 1970; 0 where the room does not have it in memory.</summary>
    public long HeadAt { get; init; }

    /// <summary>The time of an event if it is the newest; else 0. A client whose cursor is elsewhere gets items at once, with their times.</summary>
    public long TimeOf(long seq) => seq == Head ? HeadAt : 0;

    /// <summary>Nobody speaks there.</summary>
    public bool IsClosed { get; init; }
}

/// <summary>Somebody on this node who is told what commits in a room: one for all sessions that follow it.</summary>
internal interface IRoomListener
{
    /// <summary>Users of a conference whom it listens for.</summary>
    IReadOnlyCollection<string> Attending => [];

    /// <summary>The answer to <see cref="IChatHost.Follow"/>, of committed state.</summary>
    void Following(long head, int members);

    /// <summary>Committed items without a gap, at least one. A call may be lost, late or repeated.</summary>
    void News(IReadOnlyList<RoomItem> items);

    /// <summary>A member writes something.</summary>
    void Typing(string user)
    {
        // Nobody need know.
    }

    /// <summary>The room's owner is gone: follow again, now.</summary>
    void OwnerGone();
}

/// <summary>The gateway, as the node sees it. Awaited before shards move, so that every client is told where to go.</summary>
internal interface IChatFront
{
    /// <summary>Sends every client elsewhere; takes no new ones.</summary>
    Task StopAsync(string reason);

    /// <summary>Closes a user's connections, or those of one session, and returns how many there were.</summary>
    int Disconnect(string user, string? session);
}

/// <summary>Why there was no answer.</summary>
internal enum HostFailure
{
    /// <summary>Too much waits; it took no effect. Repeat it later.</summary>
    Busy,

    /// <summary>The room cannot be reached; perhaps done. Repeat it with the same id.</summary>
    Unavailable,

    /// <summary>The store does not answer; perhaps done. Repeat it with the same id.</summary>
    StoreUnavailable,

    /// <summary>No answer in time; perhaps done. Repeat it with the same id.</summary>
    Timeout,

    /// <summary>The room has not handled the command before it; not done. Repeat both in order.</summary>
    OutOfOrder,

    /// <summary>Whether it was done is forgotten, and it never will be now.</summary>
    TooOld,

    /// <summary>The room failed at it; final.</summary>
    Faulted,

    /// <summary>This program hosts no such thing.</summary>
    NotHosted,

    /// <summary>Another command had the same id; not done.</summary>
    IdUsed,
}

/// <summary>There was no answer.</summary>
internal sealed class HostException(HostFailure kind, string message) : Exception(message)
{
    public HostFailure Kind { get; } = kind;

    /// <summary>For an error of the database: final where a retry cannot help.</summary>
    public static HostException OfStore(Exception cause) => StoreErrors.Permanent(cause) is { } why
        ? new HostException(HostFailure.Faulted, why)
        : new HostException(HostFailure.StoreUnavailable, $"The store does not answer: {cause.Message}");

    /// <summary>The same command may be sent again.</summary>
    public bool IsRetryable => Kind is HostFailure.Busy or HostFailure.Unavailable or HostFailure.StoreUnavailable or HostFailure.Timeout or HostFailure.OutOfOrder;
}
