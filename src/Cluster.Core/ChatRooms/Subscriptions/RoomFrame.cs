namespace ActorCluster.ChatRooms;

/// <summary>
/// Events of a room, encoded for clients. One subscriber encodes the frame, and all others with the same cursor reuse
/// it.
/// </summary>
/// <param name="Address">The name by which those clients address the room.</param>
/// <param name="After">The cursor that a client must have before the frame.</param>
/// <param name="Last">The client's cursor after the frame.</param>
/// <param name="Bytes">The encoded frame. It is never modified.</param>
internal sealed record RoomFrame(string Address, long After, long Last, ReadOnlyMemory<byte> Bytes);
