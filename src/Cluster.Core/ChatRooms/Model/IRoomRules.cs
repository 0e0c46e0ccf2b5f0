using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The rules of a kind of room, with the state that its decisions need. It depends on no actor, clock or database.
/// </summary>
internal interface IRoomRules
{
    /// <summary>The number of members.</summary>
    int Members { get; }

    /// <summary>Returns the sequence number of a user's join; 0 if the user is not a member.</summary>
    long JoinedSeq(string user);

    /// <summary>Returns the sequence number of the first event that a member may read.</summary>
    long ReadsFrom(string user) => 1;

    /// <summary>The event that deleted the last room of this name, its <i>tombstone</i>; 0 for none.</summary>
    long DeletedSeq => 0;

    /// <summary>Whether the members of a private room may read what precedes their join.</summary>
    bool SharesHistory => false;

    /// <summary>Whether the room is closed to messages.</summary>
    bool IsClosed => false;

    /// <summary>Returns whether subscribers may be notified that the user is typing.</summary>
    bool MayType(string user) => JoinedSeq(user) > 0;

    /// <summary>Returns whether the room has ended, and the user may still read its history.</summary>
    bool ReadsAfterEnd(string user) => false;

    /// <summary>Decides on a command, without changing the state.</summary>
    RoomDecision Decide(RoomCommand command, long nowUnixMs);

    /// <summary>Applies an event to the state. Every event that was decided must be applied, in order.</summary>
    /// <param name="roomEvent">The event.</param>
    /// <param name="seq">The event's sequence number, without gaps from 1.</param>
    /// <returns>The changes that the event makes to users' lists of rooms.</returns>
    IReadOnlyList<MemberChange> Apply(RoomEvent roomEvent, long seq);

    /// <summary>Returns a snapshot of the state, which includes the given clients' executed commands.</summary>
    RoomSnapshot Save(IReadOnlyList<ClientCommands> clients);

    /// <summary>Loads a snapshot into an empty room.</summary>
    void Restore(RoomSnapshot snapshot);

    /// <summary>
    /// Returns the room's state as a user may see it; null for none. For the empty user id, it returns the whole state.
    /// </summary>
    IRoomState? StateFor(string user) => null;

    /// <summary>Returns a part of the state that a user may see.</summary>
    IRoomState? StateFor(string user, StatePart part) => StateFor(user);
}
