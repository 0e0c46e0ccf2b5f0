namespace ActorCluster.Gateway;

/// <summary>A room whose stream a reconnecting client asks to resume in its hello frame.</summary>
/// <param name="Room">The room's address, as the client names it.</param>
/// <param name="After">The last sequence number that the client has seen; 0 to start after the user's own join.</param>
/// <param name="Newest">
/// The maximum number of missed items that the client wants, counted from the newest; -1 for all.
/// </param>
/// <param name="At">
/// The time of the last item that the client has seen, in milliseconds since 1970; 0 if it was not given.
/// </param>
/// <param name="Joins">
/// How often the client has joined the room on this connection while it was being resumed. A join changes this value,
/// so that a resume attempt that began before the join sees that its result is outdated.
/// </param>
internal readonly record struct ResumedRoom(string Room, long After, long Newest, long At = 0, int Joins = 0);
