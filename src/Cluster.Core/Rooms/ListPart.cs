namespace ActorCluster.Rooms;

/// <summary>A part of a user's list of rooms: a page, or one room's entry.</summary>
/// <param name="Skip">How many entries lie before the page.</param>
/// <param name="Room">The key of the one room; null for a page.</param>
internal readonly record struct ListPart(long Skip = 0, string? Room = null);
