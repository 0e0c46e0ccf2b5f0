using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>What the actors of all rooms on a node share.</summary>
/// <param name="Journal">Has their events.</param>
/// <param name="Retention">How long their history is kept.</param>
internal sealed record RoomOwnerSetup(RoomJournal Journal, EventRetention Retention)
{
    /// <summary>What they share with all entities. By default they are alone, and answer each caller directly.</summary>
    public EntitySetup Entities { get; init; } = new(Journal, new BatchSender(), TimeProvider.System);

    /// <summary>Told whose own list of rooms has changed by what somebody else did.</summary>
    public Action<string> Notice { get; init; } = static _ => { };
}
