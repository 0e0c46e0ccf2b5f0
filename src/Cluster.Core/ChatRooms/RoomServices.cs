using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>The services that the features of all kinds of room share on one node.</summary>
/// <param name="Settings">The limits of rooms.</param>
/// <param name="Host">Sends commands and queries to rooms.</param>
/// <param name="ActorSetup">The dependencies of the rooms' actors.</param>
/// <param name="Kinds">The kinds of room.</param>
internal sealed record RoomServices(CallLimits Settings, IRoomHost Host, RoomActorSetup ActorSetup, RoomKinds Kinds)
{
    /// <summary>Reads the rooms' events and tables.</summary>
    public RoomJournal Journal => ActorSetup.Journal;
}
