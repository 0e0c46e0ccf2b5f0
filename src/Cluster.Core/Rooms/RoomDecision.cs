using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>What a room makes of a command.</summary>
/// <param name="Event">The effect to be recorded, null for none. With a refusal it is noted, and the command itself had no effect: whoever repeats it asks anew.</param>
/// <param name="Refusal">Why not.</param>
/// <param name="KnownSeq">Without an event: the sequence that answers the command.</param>
internal readonly record struct RoomDecision(
    RoomEvent? Event,
    RoomRefusal Refusal = RoomRefusal.None,
    long KnownSeq = 0
)
{
    /// <summary>Recorded before <see cref="Event"/>, in the same commit; null for none.</summary>
    public RoomEvent? First { get; init; }

    /// <summary>
    /// Recorded after it, in the same commit; null for none. Stored events replay as they always did, so a new rule states its
    /// consequences as further events.
    /// </summary>
    public IReadOnlyList<RoomEvent>? Then { get; init; }

    /// <summary>With <see cref="RoomRefusal.Waiting"/>: nobody is there who could admit the user.</summary>
    public bool IsHostAway { get; init; }

    /// <inheritdoc cref="RoomReply.Starts" />
    public DateTimeOffset? Starts { get; init; }

    /// <summary>Records these events in one commit; nothing if there are none.</summary>
    public static RoomDecision Of(IReadOnlyList<RoomEvent> events) =>
        events.Count == 0 ? default : new RoomDecision(events[0]) { Then = [.. events.Skip(1)] };

    public static implicit operator RoomDecision(RoomRefusal refusal) => new(null, refusal);

    public static implicit operator RoomDecision(RoomEvent? happened) => new(happened);
}
