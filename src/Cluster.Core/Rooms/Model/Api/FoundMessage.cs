namespace ActorCluster.ChatRooms;

/// <summary>A message that a search found.</summary>
/// <param name="Room">The message's room, as all calls take its name.</param>
/// <param name="Entry">The message.</param>
public sealed record FoundMessage(string Room, RoomEntry Entry);
