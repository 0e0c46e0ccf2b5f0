using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>The dependencies that all room actors on a node share.</summary>
/// <param name="Journal">Reads the rooms' events and tables.</param>
internal sealed record RoomActorSetup(RoomJournal Journal)
{
    /// <summary>
    /// The dependencies that rooms share with all other entities. The default sends no batches, and replies to each
    /// caller directly.
    /// </summary>
    public EntitySetup Entities { get; init; } = new(Journal.Entities, new BatchSender(), TimeProvider.System);

    /// <summary>Called with each user whose list of rooms has changed other than by their own command.</summary>
    public Action<string> NotifyRoomsChanged { get; init; } = static _ => { };
}
