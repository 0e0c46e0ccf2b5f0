namespace ActorCluster.Gateway;

/// <summary>A room whose stream a reconnecting client asks to resume in its hello frame.</summary>
/// <param name="Room">The room's address, as the client names it.</param>
/// <param name="After">The last sequence number that the client has seen.</param>
/// <param name="Newest">
/// The maximum number of missed items that the client wants, counted from the newest; -1 for all.
/// </param>
/// <param name="At">The time of the last item that the client has seen; 0 if it was not given.</param>
/// <param name="Joins">
/// How often the client has joined the room on this connection. A reply that the room gave before the latest join is
/// ignored.
/// </param>
internal readonly record struct ResumedRoom(string Room, long After, long Newest, long At = 0, int Joins = 0);
