namespace ActorCluster.Entities;

/// <summary>Receives an entity's committed events on this node, on behalf of all local subscribers.</summary>
internal interface IEntityListener
{
    /// <summary>
    /// Whether renewals of this subscription list the connected users. The entity removes users who are not listed, so
    /// no renewal may be skipped.
    /// </summary>
    bool ReportsUsers => false;

    /// <summary>The users who have a connection through this listener, if <see cref="ReportsUsers"/> is set.</summary>
    IReadOnlyCollection<string> Attending => [];

    /// <summary>
    /// Like <see cref="Attending"/>, for connections that keep their user present, but do not remove the user when they
    /// close.
    /// </summary>
    IReadOnlyCollection<string> Watching => [];

    /// <summary>
    /// Called with the values of each <see cref="EntitySubscribed"/>, which acknowledges the subscription.
    /// </summary>
    void OnSubscribed(long head, int count);

    /// <summary>
    /// Called with committed events: at least one, and without a gap. A delivery may be lost, late or duplicated.
    /// </summary>
    void OnCommitted(IReadOnlyList<EntityItem> items);

    void OnSignal(IEntitySignal signal)
    {
        // Most kinds of entity send no signals.
    }

    /// <summary>
    /// Called when the subscription is lost, as when the entity's actor has stopped. The listener must subscribe again
    /// at once.
    /// </summary>
    void OnSubscriptionLost();
}
