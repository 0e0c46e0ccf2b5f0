namespace ActorCluster.Client;

/// <summary>A message that a search found.</summary>
/// <param name="Room">The room that contains the message.</param>
/// <param name="Item">The message.</param>
public sealed record FoundMessage(string Room, RoomItem Item);
