namespace ActorCluster.Entities;

/// <summary>Gets an entity's committed events on this node, once for all its subscribers here.</summary>
internal interface IEntityListener
{
    /// <summary>The entity drops users whom the renewals of this subscription do not name, so none may be left out.</summary>
    bool ReportsUsers => false;

    /// <summary>The users for whom it holds connections, if it reports them.</summary>
    IReadOnlyCollection<string> Attending => [];

    /// <summary>The same, for connections that keep their user present, but whose end does not remove them.</summary>
    IReadOnlyCollection<string> Watching => [];

    /// <inheritdoc cref="EntitySubscribed" path="/summary" />
    void Subscribed(long head, int count);

    /// <summary>Committed events: at least one, and without a gap. A call may be lost, late or repeated.</summary>
    void Committed(IReadOnlyList<EntityItem> items);

    void Signalled(IEntitySignal signal)
    {
        // Most kinds have none.
    }

    /// <summary>The entity's actor has stopped: subscribe again, now.</summary>
    void OwnerGone();
}

/// <summary>Connects listeners to entities. Thread-safe; no call blocks.</summary>
internal interface IEntitySubscriptions
{
    /// <summary>The database may have lost commits: nothing that was read from it, or sent to clients, can be relied on.</summary>
    event Action? WentBack;

    /// <summary>Asks for the events that commit from now on. Repeat it every 2 s, since an entity forgets a silent node.</summary>
    void Follow(string key, IEntityListener listener);

    void Unfollow(string key, IEntityListener listener);
}
