using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The position at which a client asks a room's stream to start.</summary>
/// <param name="After">
/// The last sequence number that the client has seen, <see cref="Now"/> or <see cref="OwnJoin"/>.
/// </param>
/// <param name="At">
/// The time of the item at <c>After</c>, in milliseconds since 1970; 0 if unknown. If the room's item with that
/// sequence number has a different time, the database has reverted to an earlier state.
/// </param>
internal readonly record struct StreamPosition(long After, long At = 0)
{
    /// <summary>Starts after the room's newest event.</summary>
    public const long Now = -1;

    /// <summary>Starts after the user's own join.</summary>
    public const long OwnJoin = -2;

    /// <summary>
    /// The maximum number of missed items that the client wants, counted from the newest; -1 for all.
    /// </summary>
    public long Newest { get; init; } = -1;
}

/// <summary>The position at which a room's stream actually starts, and the events that it may show.</summary>
/// <param name="Access">The range of events that the user may read during the current membership.</param>
/// <param name="After">The sequence number that precedes the first item.</param>
/// <param name="Rechecks">
/// The value of <see cref="Subscriber.RecheckCount"/> before the application's policy was asked. If the count has
/// changed when the subscription opens, the policy is asked again.
/// </param>
internal sealed record StreamStart(RoomAccess Access, long After, int Rechecks)
{
    /// <summary>The time of the item at <see cref="After"/>; 0 if unknown.</summary>
    public long At { get; init; }

    /// <summary>
    /// The position after which the client must discard its items, because they are not part of the room's history;
    /// null if all are valid.
    /// </summary>
    public StreamPosition? Rewind { get; init; }

    /// <summary>
    /// True if items were omitted because of <see cref="StreamPosition.Newest"/>, or because they precede a renewed
    /// membership of a chat room.
    /// </summary>
    public bool Skips { get; init; }
}
