using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Rooms;

/// <summary>The rooms of the cluster, as this node reaches them. Thread-safe; no call blocks.</summary>
internal interface IRoomHost
{
    /// <summary>For <c>after</c> of <see cref="ExecuteAsync"/>: the command follows no other one.</summary>
    const long Unordered = -1;

    /// <summary>Whether this node can serve.</summary>
    HostState State { get; }

    /// <summary>Members that are up, the oldest first.</summary>
    ImmutableArray<ChatNode> Nodes { get; }

    /// <summary>The keys of rooms by their names in the former engine, where two of those names normalize to the same.</summary>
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

    /// <summary>The same for a client. If <paramref name="inline"/>, the caller only queues the answer, and does so on the thread that brings it.</summary>
    Task<RoomReply> ExecuteForClientAsync(string room, RoomCommand command, CommandId id, long after, bool inline) => ExecuteAsync(room, command, id, after);

    /// <summary>The user's membership and the newest sequence number, including all that was acknowledged before the call.</summary>
    /// <exception cref="HostException">As above; nothing takes effect.</exception>
    Task<RoomStanding> StandingAsync(string room, string user, bool withState = false);

    /// <summary>Asks to be told of what commits from now on. A relay repeats it every 2 s, since a room forgets who is silent.</summary>
    void Follow(string room, IEntityListener listener);

    /// <summary>The listener wants to be told no more.</summary>
    void Unfollow(string room, IEntityListener listener);

    /// <summary>Committed items after a sequence, in order, without a gap; null: the database is unavailable.</summary>
    /// <exception cref="InvalidDataException">An item was written by a newer release; the message says so, and the fix.</exception>
    Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit);

    /// <summary>As <see cref="OwnRooms.OfAsync"/>, with exact counts; null: the database is unavailable.</summary>
    Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user, long skip = 0);

    /// <summary>The messages below a position that mention a user, in those of their chat rooms that a filter allows.</summary>
    /// <exception cref="HostException">The database is unavailable.</exception>
    Task<MentionPage> MentionsOfAsync(string user, long before, int limit, RoomFilter? allowed);

    /// <summary>Members of a room behind a name, by name; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string behind, int limit, bool invited = false);

    /// <summary>Whom a user has blocked; only <paramref name="other"/>, if that is given. Null: the database is unavailable.</summary>
    Task<IReadOnlyList<string>?> BlockedByAsync(string user, string other = "");

    /// <summary>The room's journal id if the user's invitation to it is by a blocked user, else nothing. Null: the database is unavailable.</summary>
    Task<IReadOnlyList<string>?> BlockedInvitationAsync(string user, string room);

    /// <summary>
    /// Takes a conversation off the user's list once their leave is answered, or puts it back once their join is. Calls take effect in
    /// their order. False: the database is unavailable.
    /// </summary>
    Task<bool> HideOrShowAsync(string room, RoomCommand command, Task<RoomReply> answer);

    /// <summary>Tells a user's connections that their list of rooms has changed. It may get lost.</summary>
    void Notice(string user);

    /// <summary>A chat room's description, or none if it does not exist; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomInfo>?> DescribeAsync(string room);

    /// <summary>The chat rooms after a key; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomInfo>?> ListAsync(string after, int limit);

    /// <summary>The public rooms after a name; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomInfo>?> ListPublicAsync(string after, int limit);

    /// <summary>The stored display names of those users who have one; null: the database is unavailable.</summary>
    Task<IReadOnlyList<(string User, string Name)>?> DisplayNamesAsync(IReadOnlyCollection<string> users);

    /// <summary>Stores a display name; false: the database is unavailable.</summary>
    Task<bool> SetDisplayNameAsync(string user, string name);

    /// <summary>Notes that a member has read a room up to an event; false: the database is unavailable.</summary>
    Task<bool> ReadUpToAsync(string room, string user, long seq);

    /// <summary>Tells those who follow the room that a member writes something. It may get lost.</summary>
    void Type(string room, string user);

    /// <summary>Called with a user who is connected here and whose list of rooms has changed. It may get lost.</summary>
    event Action<string>? RoomsChanged;

    /// <summary>The store may have lost commits: nothing that was read from it, or sent to clients, can be relied on.</summary>
    event Action? WentBack;

    /// <summary>The rows of a user were erased: what this node remembers of them must go before the handler returns.</summary>
    event Action<string>? UserErased;

    /// <summary>The time of the oldest event that may be read, in milliseconds since 1970.</summary>
    long OldestUnixMs => 0;

    /// <summary>The name of a member that does not announce a capability; null if all do.</summary>
    string? MemberWithout(string capability) => null;
}
