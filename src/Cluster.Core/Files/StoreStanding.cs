namespace ActorCluster.Files;

/// <summary>What a database may do in a store that another one may use too. Each rule returns why not, or null.</summary>
/// <param name="Store">The store's name.</param>
internal sealed record StoreStanding(string Store)
{
    /// <summary>It had objects when the database recorded its <see cref="StoreMarker"/>.</summary>
    public bool WasUsed { get; init; }

    public Heirship Heirship { get; init; }

    /// <summary>The database comes from another cluster, and has not adopted that one's objects.</summary>
    public bool IsCopy { get; init; }

    /// <summary>Some of those objects are in this store.</summary>
    public bool IsBorrowed { get; init; }

    public string? WhyNoChange =>
        Heirship switch
        {
            Heirship.Lost =>
                $"Another database has adopted the file store '{Store}', so this one is retired and changes nothing there. "
                    + "Use that database. Only if it is gone for good, run with this one and its stores: actorcluster files adopt",
            Heirship.Unconfirmed =>
                $"This database has adopted the file store '{Store}', but the one here has no note of that, so nothing is "
                    + "changed in it. One of the two is a copy. If this one is right, and no other cluster uses it, run with it files adopt, "
                    + "and then: actorcluster files put-back",
            _ => null,
        };

    /// <summary>What a copy takes for a lost file may be one that the original has erased.</summary>
    public string? WhyNoPutBack =>
        WhyNoChange is not null || !IsBorrowed
            ? null
            : $"The file store '{Store}' belongs to the cluster of which this database is a copy, so the files went to the database instead. "
                + "If that cluster is gone for good, run: actorcluster files adopt";

    /// <summary>For a store that has objects which the database does not know.</summary>
    public string StrayWarning =>
        WasUsed
            ? $"The file store '{Store}' had objects before this database began to use it, and no deletion or erasure reaches them. "
                + "If they are another cluster's, give this one its own folder or prefix. If their database is lost, restore its backup with "
                + "--adopt. Only if nobody needs them, run: actorcluster files prune --despite-earlier-use"
        : IsCopy
            ? $"The file store '{Store}' has objects that this database does not know or does not own, and no deletion or erasure reaches "
                + "them. If the cluster of which it is a copy is gone for good, run files adopt, and then: actorcluster files prune"
        : $"The file store '{Store}' has objects that this database does not know, as a restore or a rollback leaves them. "
            + "Deletion and erasure do not reach them. If no other cluster uses that store, run: actorcluster files prune";

    public string? WhyNoPrune(bool despiteEarlierUse) =>
        IsCopy
            ? "This database is a copy or a restore, so this could delete the original's files. If that cluster is gone for good, "
                + "first run: actorcluster files adopt"
            : WhyNoChange ?? (WasUsed && !despiteEarlierUse ? StrayWarning : null);
}
