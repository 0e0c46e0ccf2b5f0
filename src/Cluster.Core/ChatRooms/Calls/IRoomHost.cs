using System.Collections.Immutable;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.ChatRooms;

/// <summary>This node's access to all rooms of the cluster. Thread-safe; no call blocks.</summary>
internal interface IRoomHost : IEntitySubscriptions
{
    /// <summary>The value of <c>after</c> in <see cref="ExecuteAsync"/> for a command that needs no ordering.</summary>
    const long Unordered = EntityCall.Unordered;

    /// <summary>Whether this node can serve.</summary>
    HostState State { get; }

    IRoomStore Store { get; }

    /// <summary>The cluster members that are up, the oldest first.</summary>
    ImmutableArray<ChatNode> Nodes { get; }

    /// <summary>
    /// Maps the names of rooms that an upgrade has taken over to their keys. It covers the names that
    /// collide with another name after normalization.
    /// </summary>
    IReadOnlyDictionary<string, string> RenamedRooms { get; }

    /// <summary>
    /// Sends a command to its room, and retries it with the same id until there is a reply. Its effect is durable when
    /// the task completes.
    /// </summary>
    /// <param name="room">The room's key.</param>
    /// <param name="command">The command.</param>
    /// <param name="id">The idempotency key, which makes a retry harmless.</param>
    /// <param name="after">
    /// The number of the client's command that the room must handle first; 0 for the client's first command, or
    /// <see cref="Unordered"/>.
    /// </param>
    /// <returns>The room's reply, which may be a rejection.</returns>
    /// <exception cref="CallFailedException">
    /// There was no reply within the timeout. The exception's kind tells whether the command may have taken effect.
    /// </exception>
    /// <remarks>The command's order in the room is fixed by this call, not by when it is awaited.</remarks>
    Task<RoomReply> ExecuteAsync(string room, RoomCommand command, CommandId id, long after);

    /// <summary>
    /// Like <see cref="ExecuteAsync"/>, for a client's command. With <paramref name="inline"/>, the task's
    /// continuations run on the thread that delivers the reply, and must do no more than queue the reply.
    /// </summary>
    Task<RoomReply> ExecuteForClientAsync(string room, RoomCommand command, CommandId id, long after, bool inline) =>
        ExecuteAsync(room, command, id, after);

    /// <summary>
    /// Returns the user's membership and the newest sequence number. The result includes everything that was
    /// acknowledged before the call.
    /// </summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    Task<MembershipStatus> MembershipAsync(string room, string user, bool withState = false);

    /// <summary>
    /// Like <see cref="MembershipAsync"/>, with the room's state. The state may omit all other users.
    /// </summary>
    /// <inheritdoc cref="MembershipAsync" path="/exception" />
    Task<MembershipStatus> OwnStateAsync(string room, string user) => MembershipAsync(room, user, withState: true);

    /// <summary>
    /// Stores a member's read position, and notifies their connections. Returns false if the database is unavailable.
    /// </summary>
    Task<bool> MarkReadAsync(ReadPositionUpdate position);

    /// <summary>
    /// Notifies a user's connections that their list of rooms has changed. The notification may get lost.
    /// </summary>
    void NotifyRoomsChanged(string user);

    /// <summary>Notifies the room's subscribers that a member is typing. The notification may get lost.</summary>
    void NotifyTyping(string room, string user);

    /// <summary>
    /// Asks a room to send the whole text of a message that is being streamed. The request may get lost.
    /// </summary>
    void AskForDraft(string room, long messageSeq);

    /// <summary>
    /// Raised for a user whose list of rooms has changed, wherever they are connected. A notification may get lost.
    /// </summary>
    event Action<string>? RoomsChanged;

    /// <summary>
    /// Raised for the read positions that any node has stored, whether or not their users are connected here. A
    /// notification may get lost.
    /// </summary>
    event Action<ReadPositionUpdate>? MarkedRead;

    /// <summary>
    /// Raised when a user's rows were erased. A handler must drop its cached data of that user before it returns.
    /// </summary>
    event Action<string>? UserErased;
}
