namespace ActorCluster.Presence;

/// <summary>A subscriber on this node to the presence of some users.</summary>
internal interface IPresenceListener
{
    /// <summary>
    /// Receives users' current presence: first for all watched users, and then for those whose presence has changed.
    /// </summary>
    void PresenceChanged(IReadOnlyList<PersonPresence> people);
}
