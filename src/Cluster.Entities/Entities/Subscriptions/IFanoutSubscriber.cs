namespace ActorCluster.Entities;

/// <summary>A subscriber that reads an entity's events from this node's <see cref="EntityFanout{TItem}"/>.</summary>
internal interface IFanoutSubscriber
{
    /// <summary>
    /// Called when there may be something to read. No lock is held, but other subscribers wait until it returns.
    /// </summary>
    void OnChanged(IEntityListener fanout);
}
