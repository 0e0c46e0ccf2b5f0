using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Rooms;

/// <summary>The rooms of the cluster, as this node reaches them. Thread-safe; no call blocks.</summary>
internal interface IRoomHost : IEntitySubscriptions
{
    /// <summary>For <c>after</c> of <see cref="ExecuteAsync"/>: the command follows no other one.</summary>
    const long Unordered = EntityCall.Unordered;

    /// <summary>Whether this node can serve.</summary>
    HostState State { get; }

    IRoomStore Store { get; }

    /// <summary>Members that are up, the oldest first.</summary>
    ImmutableArray<ChatNode> Nodes { get; }

    /// <summary>The keys of rooms by their names in the former engine, where two of those names normalize to the same.</summary>
    IReadOnlyDictionary<string, string> FormerNames { get; }

    /// <summary>Carries a command to its room, repeating it by its id until it is answered; durable when the task completes.</summary>
    /// <param name="room">Name of the room.</param>
    /// <param name="command">What is asked.</param>
    /// <param name="id">Makes a repeat harmless.</param>
    /// <param name="after">
    /// Sequence of the client's command that the room must have handled before; 0 for the first, <see cref="Unordered"/> for
    /// none.
    /// </param>
    /// <returns>The room's answer, refusals included.</returns>
    /// <exception cref="HostException">
    /// There was none within the limit of an ask; the kind says whether it may have taken effect.
    /// </exception>
    /// <remarks>Takes its place in the room's order when it is called, not when it is awaited.</remarks>
    Task<RoomReply> ExecuteAsync(string room, RoomCommand command, CommandId id, long after);

    /// <summary>
    /// The same for a client. If <paramref name="inline"/>, the caller only queues the answer, and does so on the thread that
    /// brings it.
    /// </summary>
    Task<RoomReply> ExecuteForClientAsync(string room, RoomCommand command, CommandId id, long after, bool inline) =>
        ExecuteAsync(room, command, id, after);

    /// <summary>The user's membership and the newest sequence number, including all that was acknowledged before the call.</summary>
    /// <exception cref="HostException">As above; nothing takes effect.</exception>
    Task<MembershipStatus> MembershipAsync(string room, string user, bool withState = false);

    /// <summary>The same with the room's state, which may lack all other users.</summary>
    /// <inheritdoc cref="MembershipAsync" path="/exception" />
    Task<MembershipStatus> OwnStateAsync(string room, string user) => MembershipAsync(room, user, withState: true);

    /// <summary>Stores a member's read position, and tells their connections. False: the database is unavailable.</summary>
    Task<bool> MarkReadAsync(ReadMark mark);

    /// <summary>Tells a user's connections that their list of rooms has changed. It may get lost.</summary>
    void Notice(string user);

    /// <summary>Tells those who follow the room that a member writes something. It may get lost.</summary>
    void Type(string room, string user);

    /// <summary>Asks a room to send the whole text of an open message. It may get lost.</summary>
    void AskForDraft(string room, long of);

    /// <summary>Called with a user who is connected here and whose list of rooms has changed. It may get lost.</summary>
    event Action<string>? RoomsChanged;

    /// <summary>Called with the read marks that any node has stored, whether their users are connected here or not. They may get lost.</summary>
    event Action<ReadMark>? MarkedRead;

    /// <summary>The rows of a user were erased: what this node remembers of them must go before the handler returns.</summary>
    event Action<string>? UserErased;

    /// <summary>The name of a member that does not announce a capability; null if all do.</summary>
    string? MemberWithout(string capability) => null;
}
