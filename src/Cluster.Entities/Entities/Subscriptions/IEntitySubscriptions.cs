namespace ActorCluster.Entities;

/// <summary>Connects listeners to entities. Thread-safe; no call blocks.</summary>
internal interface IEntitySubscriptions
{
    /// <summary>
    /// Raised when the database may have lost commits, as in a failover. Events that were read from it before, or sent
    /// to clients, may no longer exist.
    /// </summary>
    event Action? CommitsLost;

    /// <summary>
    /// Subscribes to the events that are committed from now on. Call it again every 2 s, because an entity drops a
    /// subscription that is not renewed.
    /// </summary>
    void Subscribe(string key, IEntityListener listener);

    void Unsubscribe(string key, IEntityListener listener);
}
