using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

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
