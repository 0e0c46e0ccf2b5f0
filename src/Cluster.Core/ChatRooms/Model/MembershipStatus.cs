using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>A room's reply to a query about one user.</summary>
/// <param name="JoinedSeq">The sequence number of the user's join; 0 if the user is not a member.</param>
/// <param name="Head">The sequence number of the newest committed event.</param>
/// <param name="Members">The number of members.</param>
/// <param name="State">The room's state as the user may see it; null if it was not requested, or there is none.</param>
internal sealed record MembershipStatus(long JoinedSeq, long Head, int Members, IRoomState? State = null) : ISized
{
    /// <summary>The sequence number of the first event that the user may read.</summary>
    public long ReadsFrom { get; init; } = 1;

    /// <summary>
    /// The time of the newest event, in milliseconds since 1970; 0 if the room does not have it in memory.
    /// </summary>
    public long HeadAt { get; init; }

    /// <summary>
    /// Returns <see cref="HeadAt"/> if <paramref name="seq"/> is the newest event; otherwise 0. A client remembers the
    /// time of the event at its cursor, so that <see cref="StreamRewind"/> can later tell whether the database has lost
    /// that event. A client with an older cursor needs no time here, because it receives the following events, with
    /// their times, at once.
    /// </summary>
    public long TimeOf(long seq) => seq == Head ? HeadAt : 0;

    /// <inheritdoc cref="IRoomRules.ReadsAfterEnd" />
    public bool ReadsAfterEnd { get; init; }

    /// <summary>Whether the room is closed to messages.</summary>
    public bool IsClosed { get; init; }

    /// <inheritdoc cref="IRoomRules.DeletedSeq" />
    public long DeletedSeq { get; init; }

    public bool Exists => Head > DeletedSeq;

    public StreamBounds Bounds => new(ReadsFrom, Head, HeadAt);

    /// <summary>The size of a room's state is not known here, so a reply with a state takes a whole frame.</summary>
    int ISized.Size => State is null ? FrameBudget.OfText(0) : FrameBudget.Bytes;
}
