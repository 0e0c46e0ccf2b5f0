namespace ActorCluster.Files;

/// <summary>
/// Decides what a database may do in a file store that another database, such as its original or a restored copy, may
/// also use. A database <i>adopts</i> a store to take it over, which <i>retires</i> the other database there; see
/// <see cref="StoreAdoption"/>.
/// </summary>
/// <param name="Store">The store's name.</param>
internal sealed record FileStoreStatus(string Store)
{
    /// <summary>
    /// Whether the store already had objects when the database recorded its <see cref="StoreMarker"/>.
    /// </summary>
    public bool WasUsed { get; init; }

    public AdoptionStatus Adoption { get; init; }

    /// <summary>
    /// Whether the database was copied from another cluster and has not adopted that cluster's objects.
    /// </summary>
    public bool IsCopy { get; init; }

    /// <summary>Whether some of that other cluster's objects are in this store.</summary>
    public bool IsBorrowed { get; init; }

    /// <summary>The reason why this database must not write or delete in the store, or null if it may.</summary>
    public string? ReadOnlyReason =>
        Adoption switch
        {
            AdoptionStatus.AdoptedByOther => $"Another database has adopted the file store '{Store}', "
                + "so this one is retired and changes nothing there. Use that database. "
                + "Only if it is gone for good, run this with the present database and its stores: "
                + "actorcluster files adopt",
            AdoptionStatus.Unconfirmed =>
                $"This database has adopted the file store '{Store}', but the one here has no record of that, "
                    + "so nothing is changed in it. Either this store or the adopted one is a copy of the other. "
                    + "If this store is the right one, and no other cluster uses it, run files adopt with it, "
                    + "and then: actorcluster files put-back",
            _ => null,
        };

    /// <summary>
    /// The reason why recovered files must go to the database instead of this store, or null. The store still belongs
    /// to the original cluster. A file that looks lost to this copy of the database may have been erased by the
    /// original, and must not reappear in its store.
    /// </summary>
    public string? PutBackRejection =>
        ReadOnlyReason is not null || !IsBorrowed
            ? null
            : $"The file store '{Store}' belongs to the cluster of which this database is a copy, "
                + "so the files went to the database instead. "
                + "If that cluster is gone for good, run: actorcluster files adopt";

    /// <summary>The warning to show if the store has objects that the database does not know.</summary>
    public string StrayWarning
    {
        get
        {
            if (WasUsed)
            {
                return $"The file store '{Store}' had objects before this database began to use it, "
                    + "and no deletion or erasure reaches them. "
                    + "If they are another cluster's, give this one its own folder or prefix. "
                    + "If their database is lost, restore its backup with --adopt. "
                    + "Only if they are no longer needed, run: actorcluster files prune --despite-earlier-use";
            }

            if (IsCopy)
            {
                return $"The file store '{Store}' has objects that this database does not know or does not own, "
                    + "and no deletion or erasure reaches them. If the cluster of which it is a copy is gone for good, "
                    + "run files adopt, and then: actorcluster files prune";
            }

            return $"The file store '{Store}' has objects that this database does not know, "
                + "for example because of a restore or a rollback. Deletion and erasure do not reach them. "
                + "If no other cluster uses that store, run: actorcluster files prune";
        }
    }

    /// <summary>
    /// Returns the reason why unknown objects must not be deleted from the store, or null if they may be.
    /// </summary>
    public string? PruneRejection(bool despiteEarlierUse)
    {
        if (IsCopy)
        {
            return "This database is a copy or a restore, so this could delete the original's files. "
                + "If that cluster is gone for good, first run: actorcluster files adopt";
        }

        return ReadOnlyReason ?? (WasUsed && !despiteEarlierUse ? StrayWarning : null);
    }
}
