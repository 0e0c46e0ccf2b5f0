using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>A connection or an in-process reader on this node that subscribes to a room.</summary>
internal interface IRoomSubscriber : IFanoutSubscriber
{
    /// <summary>The user of the connection; null for an in-process reader.</summary>
    string? User => null;

    /// <summary>
    /// Whether the subscriber keeps its user in a conference while it lasts, but does not remove the user when it ends.
    /// </summary>
    bool OnlyWatches => false;

    /// <summary>
    /// Called when the room has new events, or has acknowledged the subscription so that reading can begin. No lock of
    /// the room is held, but other subscribers wait until this method returns.
    /// </summary>
    void RoomChanged(RoomFanout fanout);

    void IFanoutSubscriber.OnChanged(IEntityListener fanout) => RoomChanged((RoomFanout)fanout);

    /// <summary>Called when <see cref="RoomFanout.Drafts"/> has changed. It must not block.</summary>
    void DraftsChanged()
    {
        // Most in-process readers wait for the end of a streamed message.
    }

    /// <summary>Called when a member is typing.</summary>
    void Typing(string user)
    {
        // In-process readers do not need this.
    }

    /// <summary>Called when a member has read further. It must not block.</summary>
    void OnReceipt(RoomReceipt receipt)
    {
        // In-process readers query the receipts.
    }
}
