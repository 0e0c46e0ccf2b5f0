using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Somebody on this node who follows a room.</summary>
internal interface IRoomSubscriber : IRelaySubscriber
{
    /// <summary>Whose connection it is; null for a program.</summary>
    string? User => null;

    /// <summary>It keeps its user in a conference while it lasts, but their stay does not come to depend on it.</summary>
    bool OnlyWatches => false;

    /// <summary>
    /// The room has news, or its stream became readable. Called under no lock of the room; other subscribers wait behind it.
    /// </summary>
    void RoomChanged(RoomRelay relay);

    void IRelaySubscriber.Changed(IEntityListener relay) => RoomChanged((RoomRelay)relay);

    /// <summary><see cref="RoomRelay.Drafts"/> has changed. It must not block.</summary>
    void DraftsChanged()
    {
        // Most programs wait for the end of a message.
    }

    /// <summary>A member writes something.</summary>
    void Typing(string user)
    {
        // Programs need not know.
    }
}
