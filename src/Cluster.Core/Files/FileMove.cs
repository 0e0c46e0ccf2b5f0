using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Moves all files to one store while nodes run. Each file moves by itself, so a second run goes on where the first has stopped.
/// </summary>
/// <remarks>It deletes no former copy: only nodes know whether that is theirs to delete.</remarks>
internal sealed class FileMove(FileContents contents, IFileStore target, FileTally tally)
{
    private const int AtOnce = 4;

    /// <summary>A file whose content cannot be read stays where it is, and is counted as skipped or unreached.</summary>
    /// <exception cref="HostException">The database or the target has failed.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        var inventory = new FileInventory(contents);
        var use = await inventory.UseAsync().ConfigureAwait(false);
        tally.Begin("moving", use.Sum(store => store.Store == target.Name ? store.Borrowed : store.Files));
        var files = await inventory.NotInAsync(target).ConfigureAwait(false);
        await Parallel
            .ForEachAsync(
                files,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
                (file, stop) => new(tally.UnlessStoreFailsAsync(file, () => MoveAsync(file, stop)))
            )
            .ConfigureAwait(false);
    }

    private async Task MoveAsync(StoredFile file, CancellationToken cancel)
    {
        if (file.IsGivenUp && await TryMoveWithoutContentAsync(file, cancel).ConfigureAwait(false))
            return;

        // The database has room for one copy of a file, and the one that this overwrites may be the last sound one.
        var problem =
            target is DatabaseFileStore
            && await new SpareCopies(contents).HasFormerAsync(file, cancel).ConfigureAwait(false)
                ? await contents.ReadWholeAsync(file, cancel).ConfigureAwait(false)
                : null;
        problem ??= await contents.TryReadAsync(file, 0, CopyAsync, cancel).ConfigureAwait(false);
        if (problem is not null)
            tally.Skip(problem);

        async Task CopyAsync(Stream content)
        {
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);
            tally.Count(file.Bytes);
        }
    }

    /// <summary>A file that was given up must not keep its store in use. False if it may be sound, or has a sound copy.</summary>
    private async Task<bool> TryMoveWithoutContentAsync(StoredFile file, CancellationToken cancel)
    {
        var spares = new SpareCopies(contents);
        var problem = await contents.CompareAsync(file, cancel).ConfigureAwait(false);
        if (!file.IsLoss(problem) || await spares.FindFormerAsync(file, cancel).ConfigureAwait(false) is not null)
            return false;
        if (spares.DoubtAbout(file) is { } doubt)
            tally.Skip($"{problem} {doubt}");
        else
            await contents.ReturnToPiecesAsync(file.Id).ConfigureAwait(false);
        return true;
    }
}
