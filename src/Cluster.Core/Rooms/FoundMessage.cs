namespace ActorCluster.ChatRooms;

/// <summary>A message that a search found.</summary>
/// <param name="Room">Where it was said, as all calls take it.</param>
/// <param name="Entry">The message.</param>
public sealed record FoundMessage(string Room, RoomEntry Entry);
