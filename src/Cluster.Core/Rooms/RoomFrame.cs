namespace ActorCluster.Rooms;

/// <summary>Some items of a room as clients get them, made by one follower for all that stand where it stood.</summary>
/// <param name="Address">As they call the room.</param>
/// <param name="After">Sequence that a client must have.</param>
/// <param name="Last">Sequence that it has then.</param>
/// <param name="Bytes">Ready to send; never changed.</param>
internal sealed record RoomFrame(string Address, long After, long Last, ReadOnlyMemory<byte> Bytes);
