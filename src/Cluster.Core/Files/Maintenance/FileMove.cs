using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Implements <c>actorcluster files move</c>: moves all files to one file store while the nodes are running. Each file
/// is moved independently, so a second run continues where the first one stopped.
/// </summary>
/// <remarks>
/// It does not delete the previous copies, because only the nodes know whether this cluster owns them. While a previous
/// copy exists, exports read it, and so do backups, unless the file was moved to the database.
/// </remarks>
internal sealed class FileMove(FileContents contents, IFileStore target, FileProgress progress)
{
    private const int MaxParallelMoves = 4;

    /// <summary>
    /// Moves the files. A file whose content cannot be read stays where it is. It is counted in
    /// <see cref="FileProgress.Skipped"/>, or in <see cref="FileProgress.Unreached"/> if its whole store has failed.
    /// </summary>
    /// <exception cref="CallFailedException">The database or the target store failed.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        var inventory = new FileInventory(contents);
        var usage = await inventory.ReadUsageAsync().ConfigureAwait(false);
        progress.Begin("moving", usage.Sum(store => store.Store == target.Name ? store.Borrowed : store.Files));
        var files = await inventory.NotInAsync(target).ConfigureAwait(false);
        await Parallel
            .ForEachAsync(
                files,
                new ParallelOptions { MaxDegreeOfParallelism = MaxParallelMoves, CancellationToken = cancel },
                (file, stop) => new(progress.RunIfStoreWorksAsync(file, () => MoveAsync(file, stop)))
            )
            .ConfigureAwait(false);
    }

    private async Task MoveAsync(StoredFile file, CancellationToken cancel)
    {
        if (file.IsGivenUp && await TryMoveWithoutContentAsync(file, cancel).ConfigureAwait(false))
            return;

        // The database has room for only one copy of a file, so a move into it overwrites any pieces that an earlier
        // move left there. If the source is damaged, those pieces may be the last intact copy. So verify the source
        // first whenever the file has a previous copy.
        var problem =
            target is DatabaseFileStore
            && await new SpareCopies(contents).HasPreviousAsync(file, cancel).ConfigureAwait(false)
                ? await contents.ReadWholeAsync(file, cancel).ConfigureAwait(false)
                : null;
        problem ??= await contents.TryReadAsync(file, 0, CopyAsync, cancel).ConfigureAwait(false);
        if (problem is not null)
            progress.Skip(problem);

        async Task CopyAsync(Stream content)
        {
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);
            progress.Count(file.Bytes);
        }
    }

    /// <summary>
    /// Detaches a file whose loss the operator has accepted (see <see cref="FileGiveUp"/>) from its store, so that the
    /// file does not keep that store in use. If an intact copy may exist but could not be read, the file is only
    /// counted as skipped. Returns false if the file may be intact or has an intact copy, and must therefore be moved
    /// normally.
    /// </summary>
    private async Task<bool> TryMoveWithoutContentAsync(StoredFile file, CancellationToken cancel)
    {
        var spares = new SpareCopies(contents);
        var problem = await contents.VerifyAsync(file, cancel).ConfigureAwait(false);
        if (!file.IsLoss(problem) || await spares.FindPreviousAsync(file, cancel).ConfigureAwait(false) is not null)
            return false;
        if (spares.DescribePossibleCopy(file) is { } doubt)
            progress.Skip($"{problem} {doubt}");
        else
            await contents.ReturnToPiecesAsync(file.Id).ConfigureAwait(false);
        return true;
    }
}
