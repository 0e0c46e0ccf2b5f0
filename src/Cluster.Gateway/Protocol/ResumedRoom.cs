namespace ActorCluster.Gateway;

/// <summary>A room of the hello.</summary>
/// <param name="Room">As the client calls it.</param>
/// <param name="After">What it has seen.</param>
/// <param name="Newest">Of what is behind that, it wants so many at most; -1 for all.</param>
/// <param name="At">The time of the item that it saw last; 0 if it does not say.</param>
/// <param name="Joins">How often the client has joined the room on this connection. What the room said before a join does not count.</param>
internal readonly record struct ResumedRoom(string Room, long After, long Newest, long At = 0, int Joins = 0);
