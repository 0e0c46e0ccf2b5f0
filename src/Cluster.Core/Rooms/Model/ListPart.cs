namespace ActorCluster.Rooms;

/// <summary>A part of a user's list of rooms: a page, or one room's entry.</summary>
/// <param name="Skip">The number of entries before the page.</param>
/// <param name="Room">The key of the single room; null for a page.</param>
internal readonly record struct ListPart(long Skip = 0, string? Room = null);
