using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>What decides in a room and holds what decisions need: no actor, no clock, no store.</summary>
internal interface IRoomRules
{
    /// <summary>How many people are in it.</summary>
    int Members { get; }

    /// <summary>Sequence since which a user is in it, 0 for not.</summary>
    long JoinedSeq(string user);

    /// <summary>Sequence of the first event that somebody who is in it may read.</summary>
    long ReadsFrom(string user) => 1;

    /// <summary>Nobody speaks in it.</summary>
    bool IsClosed => false;

    /// <summary>Whether its subscribers are told that the user is typing.</summary>
    bool MayType(string user) => JoinedSeq(user) > 0;

    /// <summary>It has ended, and the user may still read its history.</summary>
    bool ReadsAfterEnd(string user) => false;

    /// <summary>Decides, changes nothing.</summary>
    RoomDecision Decide(RoomCommand command, long nowUnixMs);

    /// <summary>Takes an event in; every event that was decided must be applied, in order.</summary>
    /// <param name="happened">The event.</param>
    /// <param name="seq">Its place in the room's journal, gapless from 1.</param>
    /// <returns>Whose own list of rooms changes by it.</returns>
    IReadOnlyList<MemberChange> Apply(RoomEvent happened, long seq);

    /// <summary>All of it, with what the room knows of its clients.</summary>
    RoomSnapshot Save(IReadOnlyList<ClientCommands> clients);

    /// <summary>Takes a snapshot's content in, into an empty room.</summary>
    void Restore(RoomSnapshot snapshot);

    /// <summary>What a user may know of the room's state, null for nothing; the empty name may know all.</summary>
    IRoomState? StateFor(string user) => null;

    /// <summary>A part of the same.</summary>
    IRoomState? StateFor(string user, StatePart part) => StateFor(user);
}
