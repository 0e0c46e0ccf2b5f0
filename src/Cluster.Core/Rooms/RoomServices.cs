namespace ActorCluster.Rooms;

/// <summary>What the features of all kinds of rooms share on one node.</summary>
/// <param name="Settings">Their limits.</param>
/// <param name="Journal">Reads their events.</param>
/// <param name="Host">Reaches them.</param>
/// <param name="Notice">Tells the nodes of a user that somebody else has changed the user's list of rooms.</param>
internal sealed record RoomServices(RoomSettings Settings, RoomJournal Journal, IRoomHost Host, Action<string> Notice);
