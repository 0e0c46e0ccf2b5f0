namespace ActorCluster.ChatRooms;

/// <summary>A user's read position: the event up to which they have read a room.</summary>
/// <param name="User">The user.</param>
/// <param name="Room">The room's key.</param>
/// <param name="Seq">
/// The sequence number that the client sent. The stored position may be higher, and never exceeds the room's newest
/// event.
/// </param>
internal sealed record ReadPositionUpdate(string User, string Room, long Seq)
{
    /// <summary>
    /// The WebSocket session that sent the position, and so needs no notification. It is null for other callers, and on
    /// other nodes.
    /// </summary>
    public object? Origin { get; init; }
}
