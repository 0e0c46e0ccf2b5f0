namespace ActorCluster.Entities;

/// <summary>Receives an entity's committed events on this node, on behalf of all local subscribers.</summary>
internal interface IEntityListener
{
    /// <summary>
    /// Whether renewals of this subscription list the connected users. The entity removes users who are not listed, so
    /// no renewal may be skipped.
    /// </summary>
    bool ReportsUsers => false;

    /// <summary>
    /// The users who have a connection through this listener, and whom the entity removes when that connection closes.
    /// It is empty unless <see cref="ReportsUsers"/> is set.
    /// </summary>
    IReadOnlyCollection<string> UsersRemovedOnDisconnect => [];

    /// <summary>
    /// The users who have a connection through this listener that keeps them present while it is open, but whose
    /// closing does not remove them. It is empty unless <see cref="ReportsUsers"/> is set.
    /// </summary>
    IReadOnlyCollection<string> UsersKeptPresent => [];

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
