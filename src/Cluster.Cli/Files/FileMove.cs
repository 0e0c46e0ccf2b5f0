using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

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
        var previous = new PreviousCopies(contents);
        CopyFault? fault = null;

        // A file whose loss the operator has accepted must not keep its store in use.
        var detaching = await DecideAsync(
                CopyCommand.Detach,
                () => contents.VerifyAsync(file, cancel),
                () => previous.InspectAsync(file, cancel)
            )
            .ConfigureAwait(false);
        if (detaching == CopyStep.AbandonCurrent)
        {
            await contents.ReturnToPiecesAsync(file.Id).ConfigureAwait(false);
            return;
        }

        var mayWrite =
            target is not DatabaseFileStore
            || await DecideAsync(CopyCommand.Overwrite, () => contents.ReadWholeAsync(file, cancel), GlanceAsync)
                .ConfigureAwait(false) == CopyStep.DeleteSpare;
        if (mayWrite)
            fault = await contents.TryReadAsync(file, 0, CopyAsync, cancel).ConfigureAwait(false);
        if (fault is not null)
            progress.Skip($"{fault.Text} {previous.DoubtAbout(file)}".TrimEnd());

        Task<CopyStep> DecideAsync(
            CopyCommand command,
            Func<Task<CopyFault?>> check,
            Func<Task<CopyState>> inspectSpare
        ) =>
            CopyPlan.DecideAsync(
                command,
                Copies.Of(file),
                StoreAccess.Full,
                async () => CopyFault.StateOf(fault = await check().ConfigureAwait(false)),
                inspectSpare
            );

        // Any previous copy that exists may be intact.
        async Task<CopyState> GlanceAsync() =>
            await previous.HasPreviousAsync(file, cancel).ConfigureAwait(false)
                ? CopyState.Unreadable
                : CopyState.Missing;

        async Task CopyAsync(Stream content)
        {
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);
            progress.Count(file.Bytes);
        }
    }
}
