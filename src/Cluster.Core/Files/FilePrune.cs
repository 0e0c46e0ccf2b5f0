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
            if ((await store.StandingAsync().ConfigureAwait(false)).WhyNoPrune(DespiteEarlierUse) is { } why) return why;
        }

        if (DespiteLostFiles) return null;

        // A move gives an object a new key. So after a restore from before it, an unknown object may be a file's only copy.
        await foreach (var file in new FileInventory(contents).AllAsync().ConfigureAwait(false))
        {
            if (contents.Stores.IsOutOfReach(file.Store)) continue; // Nothing moves a file out of there.
            if (await contents.CheckAsync(file, cancel).ConfigureAwait(false) is not { } problem) continue;
            return $"{problem} If it was moved after the last restore's backup, an unknown object is its only copy. Run put-back with "
                + "all stores, or restore a later backup; to give them up, add --despite-lost-files.";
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
                    if (deletes) await store.DeleteAsync(key, cancel).ConfigureAwait(false);
                    tally.Count(bytes: 0);
                }
                catch (HostException cause) when (cause.IsOfOneObject)
                {
                    tally.Skip(cause.Message);
                }
            }
        }

        // A new marker no longer tells of the earlier use.
        foreach (var store in contents.Stores.Others.Where(_ => deletes && tally.Skipped == 0))
        {
            if (!(await store.StandingAsync().ConfigureAwait(false)).WasUsed) continue;
            var record = await store.BeginMarkingAsync().ConfigureAwait(false);
            await record().ConfigureAwait(false);
        }
    }
}
