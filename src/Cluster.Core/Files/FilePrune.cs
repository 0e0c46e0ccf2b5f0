using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>Deletes the objects that the database does not know. Calls throw <see cref="HostException"/>.</summary>
internal sealed class FilePrune(FileContents contents, FileTally tally)
{
    public bool DespiteEarlierUse { get; init; }

    public bool DespiteLostFiles { get; init; }

    /// <summary>Why it must not run; null if it may.</summary>
    public async Task<string?> ObstacleAsync(CancellationToken cancel)
    {
        foreach (var store in contents.Stores.Others)
        {
            if ((await store.StandingAsync().ConfigureAwait(false)).WhyNoPrune(DespiteEarlierUse) is { } why)
                return why;
        }

        if (DespiteLostFiles)
            return null;

        // A move gives an object a new key. So after a restore from before it, an unknown object may be a file's only copy.
        var spares = new SpareCopies(contents);
        var unknown = await spares.DescribeUnknownAsync(cancel).ConfigureAwait(false);
        var (hashes, lengths) = (
            unknown.Select(found => found.Sha256).ToHashSet(),
            unknown.Select(found => found.Bytes).ToHashSet()
        );
        await foreach (var file in new FileInventory(contents).AllAsync().ConfigureAwait(false))
        {
            if (contents.Stores.IsOutOfReach(file.Store))
                continue; // Nothing moves a file out of there.
            var mayHaveCopy =
                (file.HasHash ? hashes.Contains(file.Sha256) : lengths.Contains(file.Bytes))
                || spares.DoubtAbout(file) is not null;
            if (file.IsGivenUp && !mayHaveCopy)
                continue;
            var check = mayHaveCopy ? contents.CompareAsync(file, cancel) : contents.CheckAsync(file, cancel);
            if (await check.ConfigureAwait(false) is not { } problem)
                continue;
            return $"{problem} An unknown object may be its only sound copy, as after a restore from before a move. Run put-back with "
                + "all stores, or restore a later backup. To delete them all the same, add --despite-lost-files.";
        }

        return null;
    }

    /// <param name="deletes">False only counts them.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task RunAsync(bool deletes, CancellationToken cancel)
    {
        foreach (var store in contents.Stores.Others)
        {
            await foreach (var key in contents.Strays.InAsync(store, cancel).ConfigureAwait(false))
            {
                try
                {
                    if (deletes)
                        await store.DeleteAsync(key, cancel).ConfigureAwait(false);
                    tally.Count(bytes: 0);
                }
                catch (HostException cause) when (cause.IsOfOneObject)
                {
                    tally.Skip(cause.Message);
                }
            }
        }

        if (!deletes || tally.Skipped > 0)
            return;
        foreach (var store in contents.Stores.Others)
            await store.EndEarlierUseAsync().ConfigureAwait(false);
    }
}
