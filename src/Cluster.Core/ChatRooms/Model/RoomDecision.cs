namespace ActorCluster.ChatRooms;

/// <summary>
/// The result of a room's rules for a command. The default value accepts the command without an effect.
/// </summary>
/// <param name="Event">
/// The event to store; null for none. With a rejection, the event is stored but the command does not count as executed,
/// so a retry is decided again.
/// </param>
/// <param name="Refusal">The reason for a rejection.</param>
/// <param name="KnownSeq">
/// The sequence number for the reply if there is no event, such as that of an existing join.
/// </param>
internal readonly record struct RoomDecision(
    RoomEvent? Event,
    RoomRefusal Refusal = RoomRefusal.None,
    long KnownSeq = 0
)
{
    /// <summary>An event to store before <see cref="Event"/>, in the same commit; null for none.</summary>
    public RoomEvent? First { get; init; }

    /// <summary>
    /// Events to store after <see cref="Event"/>, in the same commit; null for none. A new rule expresses its
    /// consequences as such further events, because changing the effect of an existing event would change the state
    /// that stored rooms replay to.
    /// </summary>
    public IReadOnlyList<RoomEvent>? Then { get; init; }

    /// <summary>With <see cref="RoomRefusal.Waiting"/>: whether no host is present who could admit the user.</summary>
    public bool IsHostAway { get; init; }

    /// <inheritdoc cref="RoomReply.Starts" />
    public DateTimeOffset? Starts { get; init; }

    /// <summary>Returns a decision that stores these events in one commit, or nothing if there are none.</summary>
    public static RoomDecision Of(IReadOnlyList<RoomEvent> events) =>
        events.Count == 0 ? default : new RoomDecision(events[0]) { Then = [.. events.Skip(1)] };

    public static implicit operator RoomDecision(RoomRefusal refusal) => new(null, refusal);

    public static implicit operator RoomDecision(RoomEvent? roomEvent) => new(roomEvent);
}
