using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>
/// Implements <c>actorcluster files prune</c>: deletes the objects that the database does not know. Calls throw
/// <see cref="CallFailedException"/>.
/// </summary>
/// <remarks>
/// It refuses while any file is lost. For a damaged or given-up file, it refuses only if an unknown object may be that
/// file's copy. Without <c>--yes</c>, the command only counts the objects, and exits with 64 if there are any.
/// </remarks>
internal sealed class FilePrune(FileContents contents, FileProgress progress)
{
    /// <summary>Whether to also prune a store that had objects before this database began to use it.</summary>
    public bool DespiteEarlierUse { get; init; }

    /// <summary>Whether to prune even though an unknown object may be the only copy of a lost file.</summary>
    public bool DespiteLostFiles { get; init; }

    /// <summary>Returns the reason why pruning must not run, or null if it may.</summary>
    public async Task<string?> FindRejectionReasonAsync(CancellationToken cancel)
    {
        foreach (var store in contents.Stores.External)
        {
            if ((await store.ReadStatusAsync().ConfigureAwait(false)).PruneRejection(DespiteEarlierUse) is { } reason)
                return reason;
        }

        // A move gives a file's content a new key. If the database is then restored to a time before the move, it does
        // not know that key, although the object under it may be the file's only remaining copy.
        var command = DespiteLostFiles ? CopyCommand.PruneDespiteLoss : CopyCommand.Prune;
        var search = new UnknownCopies(contents, new PreviousCopies(contents));
        var unknown = DespiteLostFiles ? [] : await search.DescribeUnknownAsync(cancel).ConfigureAwait(false);
        var hashes = unknown.Select(found => found.Sha256).ToHashSet();
        var lengths = unknown.Select(found => found.Bytes).ToHashSet();
        await foreach (var file in new FileInventory(contents).AllAsync().ConfigureAwait(false))
        {
            if (contents.Stores.IsOutOfReach(file.Store))
                continue; // The CLI cannot move files out of an application's store, so no move has left a copy.
            var mayHaveCopy =
                (file.HasHash ? hashes.Contains(file.Sha256) : lengths.Contains(file.Bytes))
                || search.DoubtAbout(file) is not null;
            var spare = mayHaveCopy ? CopyState.Unreadable : CopyState.Missing;
            CopyFault? fault = null;
            var step = await CopyPlan
                .DecideAsync(
                    command,
                    Copies.Of(file) with
                    {
                        Spare = spare,
                    },
                    StoreAccess.Full,
                    async () =>
                    {
                        var check = mayHaveCopy
                            ? contents.VerifyAsync(file, cancel)
                            : contents.CheckAsync(file, cancel);
                        return CopyFault.StateOf(fault = await check.ConfigureAwait(false));
                    },
                    () => Task.FromResult(spare)
                )
                .ConfigureAwait(false);
            if (step == CopyStep.DeleteSpare)
                continue;
            return $"{fault!.Text} An unknown object may be its only intact copy, as after a restore from before a move. "
                + "Run put-back with all stores, or restore a later backup. "
                + "To delete the unknown objects anyway, add --despite-lost-files.";
        }

        return null;
    }

    /// <summary>Deletes or counts the unknown objects of all stores.</summary>
    /// <param name="deletes">True to delete the objects, false to only count them.</param>
    /// <param name="cancel">Stops the run.</param>
    public async Task RunAsync(bool deletes, CancellationToken cancel)
    {
        foreach (var store in contents.Stores.External)
        {
            await foreach (var key in contents.Strays.FindAsync(store, cancel).ConfigureAwait(false))
            {
                try
                {
                    if (deletes)
                        await store.DeleteAsync(key, cancel).ConfigureAwait(false);
                    progress.Count(bytes: 0);
                }
                catch (CallFailedException cause) when (cause.AffectsOneObjectOnly)
                {
                    progress.Skip(cause.Message);
                }
            }
        }

        if (!deletes || progress.Skipped > 0)
            return;
        foreach (var store in contents.Stores.External)
            await store.EndEarlierUseAsync().ConfigureAwait(false);
    }
}
