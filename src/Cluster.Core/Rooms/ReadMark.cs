namespace ActorCluster.Rooms;

/// <summary>A user has read a room up to an event.</summary>
/// <param name="User">Who has read.</param>
/// <param name="Room">The room's key.</param>
/// <param name="Seq">As the client gave it. The stored position may be higher, and never passes the room's newest event.</param>
internal sealed record ReadMark(string User, string Room, long Seq)
{
    /// <summary>The WebSocket session that sent it, which need not be told. Null for other callers, and on other nodes.</summary>
    public object? Origin { get; init; }
}
