namespace ActorCluster.Entities;

/// <summary>Receives an entity's committed events on this node, on behalf of all local subscribers.</summary>
internal interface IEntityListener
{
    /// <summary>
    /// Whether each renewal of this subscription lists the users who are connected to this node. Only conferences use
    /// these lists, to track who is still attending. A conference removes a participant who had a connection and whom
    /// no renewal has listed for some time, so no renewal may be skipped.
    /// </summary>
    bool ReportsUsers => false;

    /// <summary>
    /// The users who are connected to a conference through this listener, and whom the conference removes from its
    /// participants once all their connections have closed. It is empty unless <see cref="ReportsUsers"/> is set.
    /// </summary>
    IReadOnlyCollection<string> UsersRemovedOnDisconnect => [];

    /// <summary>
    /// The users who only watch a conference through this listener, over an event stream of the HTTP API. The
    /// conference counts them as still attending while the stream is open, but closing the stream does not by itself
    /// remove them. It is empty unless <see cref="ReportsUsers"/> is set.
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

    /// <summary>Called with a notification that the entity does not store, such as that a user is typing.</summary>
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
