using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>What a room says of a user.</summary>
/// <param name="JoinedSeq">Sequence of the join, 0 for no member.</param>
/// <param name="Head">Newest committed sequence.</param>
/// <param name="Members">How many there are.</param>
/// <param name="State">What the user may know of the room's state, if that was asked for; null for nothing.</param>
internal sealed record MembershipStatus(long JoinedSeq, long Head, int Members, IRoomState? State = null) : ISized
{
    /// <summary>Sequence of the first event that the user may read.</summary>
    public long ReadsFrom { get; init; } = 1;

    /// <summary>The time of the newest event, in milliseconds since 1970; 0 where the room does not have it in memory.</summary>
    public long HeadAt { get; init; }

    /// <summary>
    /// The time of an event if it is the newest; else 0. A client whose cursor is elsewhere gets items at once, with their times.
    /// </summary>
    public long TimeOf(long seq) => seq == Head ? HeadAt : 0;

    /// <inheritdoc cref="IRoomRules.ReadsAfterEnd" />
    public bool ReadsAfterEnd { get; init; }

    /// <summary>Nobody speaks there.</summary>
    public bool IsClosed { get; init; }

    public StreamBounds Bounds => new(ReadsFrom, Head, HeadAt);

    /// <summary>With a room's state, whose size is not known here, it travels alone.</summary>
    int ISized.Size => State is null ? FrameBudget.OfText(0) : FrameBudget.Bytes;
}
