namespace ActorCluster.ChatRooms;

/// <summary>A part of a user's list of rooms: a page, or one room's entry.</summary>
/// <param name="Skip">The number of entries before the page.</param>
/// <param name="Room">The key of the single room; null for a page.</param>
/// <param name="WithLast">Whether a room whose newest event is a message has that as its last message.</param>
internal readonly record struct ListPart(long Skip = 0, string? Room = null, bool WithLast = false);
