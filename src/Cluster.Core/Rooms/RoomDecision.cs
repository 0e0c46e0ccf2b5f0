using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>What a room makes of a command.</summary>
/// <param name="Event">The effect to be recorded, null for none. With a refusal it is noted, and the command itself had no effect: whoever repeats it asks anew.</param>
/// <param name="Refusal">Why not.</param>
/// <param name="KnownSeq">Without an event: the sequence that answers the command.</param>
internal readonly record struct RoomDecision(RoomEvent? Event, RoomRefusal Refusal = RoomRefusal.None, long KnownSeq = 0)
{
    public static implicit operator RoomDecision(RoomRefusal refusal) => new(null, refusal);

    public static implicit operator RoomDecision(RoomEvent? happened) => new(happened);
}
