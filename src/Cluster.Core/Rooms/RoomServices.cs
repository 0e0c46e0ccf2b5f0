namespace ActorCluster.Rooms;

/// <summary>What the features of all kinds of rooms share on one node.</summary>
/// <param name="Settings">Their limits.</param>
/// <param name="Host">Reaches them.</param>
/// <param name="Owners">What their actors need.</param>
internal sealed record RoomServices(RoomSettings Settings, IRoomHost Host, RoomOwnerSetup Owners)
{
    /// <summary>Reads their events.</summary>
    public RoomJournal Journal => Owners.Journal;
}
