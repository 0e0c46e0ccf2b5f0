namespace ActorCluster.ChatRooms;

/// <summary>A message that a search found.</summary>
/// <param name="Room">The name of the message's room, in the form that can be passed to other calls.</param>
/// <param name="Entry">The message.</param>
public sealed record FoundMessage(string Room, RoomEntry Entry);
