using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>
/// Implements <c>actorcluster files give-up</c>: records that the operator accepts the loss or damage of files, so that
/// they are no longer reported as errors. The files' rows are kept.
/// </summary>
/// <remarks>
/// Calls throw <see cref="CallFailedException"/>. Nodes, checks, moves, later backups and their restores no longer
/// report a given-up file, but an export of its user's data still lists it. <c>put-back</c> still looks for it, and
/// exits with 1 because of it only if a store or a backup's copy is unreadable or damaged. An intact copy is never
/// deleted, and the last backup that has one is not pruned.
/// </remarks>
internal sealed class FileGiveUp(FileContents contents, FileProgress progress)
{
    private readonly List<StoredFile> _lost = [];

    /// <summary>The number of files that <see cref="ChooseAsync"/> has selected.</summary>
    public int Count => _lost.Count;

    /// <summary>Removes the record for a file that is intact again, so that a later loss is reported.</summary>
    public static Task UndoAsync(FileTables tables, StoredFile file) =>
        file.IsGivenUp
            ? tables.WriteAsync($"DELETE FROM {tables.GivenUp} WHERE file = @file", ("file", file.Id))
            : Task.CompletedTask;

    /// <summary>Selects the files to give up, and checks that none of them can be recovered.</summary>
    /// <param name="ids">
    /// The files' ids. Null selects only files whose loss is evident from the database alone, because the CLI may have
    /// been given an outdated copy of a file store.
    /// </param>
    /// <param name="cancel">Cancels the checks.</param>
    /// <returns>The reason why the command must not run, such as a recoverable file, or null if it may run.</returns>
    public async Task<string?> ChooseAsync(List<string>? ids, CancellationToken cancel)
    {
        if (!await contents.Tables.TableExistsAsync(contents.Tables.GivenUp).ConfigureAwait(false))
            return "No node of this version has used this database. Start one first.";
        var inventory = new FileInventory(contents);
        var previous = new PreviousCopies(contents);
        var unknown = new UnknownCopies(contents, previous);
        ids ??= await inventory
            .WithoutContentAsync()
            .Where(file => !file.IsGivenUp)
            .Select(file => file.Id)
            .ToListAsync(cancel)
            .ConfigureAwait(false);
        foreach (var id in ids)
        {
            if (await inventory.FindAsync(id).ConfigureAwait(false) is not { } file)
                return $"There is no file '{id}'. To list the lost ones, run: actorcluster check --contents";
            if (await FindObstacleAsync(file, previous, cancel).ConfigureAwait(false) is { } obstacle)
                return obstacle;
            _lost.Add(file);
        }

        if (await unknown.FindUnknownAsync(_lost, cancel).FirstOrDefaultAsync(cancel).ConfigureAwait(false) is { } copy)
            return RecoverableMessage(copy);
        foreach (var file in _lost)
        {
            if (unknown.DoubtAbout(file) is { } doubt)
                progress.Note($"The file {file.Id} may have an intact copy. {doubt}");
        }

        return null;
    }

    /// <summary>Gives up the selected files.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        foreach (var file in _lost)
        {
            cancel.ThrowIfCancellationRequested();
            await contents
                .Tables.WriteAsync(
                    $"INSERT INTO {contents.Tables.GivenUp}(file) VALUES(@file) ON CONFLICT DO NOTHING",
                    ("file", file.Id)
                )
                .ConfigureAwait(false);
            progress.Count(file.Bytes);
        }
    }

    private async Task<string?> FindObstacleAsync(StoredFile file, PreviousCopies previous, CancellationToken cancel)
    {
        CopyFault? fault = null;
        SpareCopy? spare = null;
        var step = await CopyPlan
            .DecideAsync(
                CopyCommand.GiveUp,
                Copies.Of(file),
                StoreAccess.Full,
                async () => CopyFault.StateOf(fault = await contents.VerifyAsync(file, cancel).ConfigureAwait(false)),
                async () =>
                    (spare = await previous.FindPreviousAsync(file, cancel).ConfigureAwait(false)) is null
                        ? CopyState.Missing
                        : CopyState.Intact
            )
            .ConfigureAwait(false);
        return step == CopyStep.AbandonCurrent ? null
            : spare is not null ? RecoverableMessage(spare)
            : fault is null ? $"The file {file.Id} is intact."
            : $"{fault.Text} The file may be undamaged, so fix that error first.";
    }

    private static string RecoverableMessage(SpareCopy copy) =>
        $"The file {copy.File.Id} has an intact copy in the store '{copy.Store}'. Run: actorcluster files put-back";
}
