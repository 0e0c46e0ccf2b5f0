using ActorCluster.Entities;

namespace ActorCluster.Files;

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
            return "No node of release 0.4.0 or newer has used this database. Start one first.";
        var inventory = new FileInventory(contents);
        var spares = new SpareCopies(contents);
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
            var problem = await contents.VerifyAsync(file, cancel).ConfigureAwait(false);
            if (!file.IsLoss(problem))
                return problem is null
                    ? $"The file {id} is intact."
                    : $"{problem} The file may be undamaged, so fix that error first.";
            if (await spares.FindPreviousAsync(file, cancel).ConfigureAwait(false) is { } previous)
                return RecoverableMessage(previous);
            _lost.Add(file);
        }

        var unknown = await spares.FindUnknownAsync(_lost, cancel).FirstOrDefaultAsync(cancel).ConfigureAwait(false);
        if (unknown is not null)
            return RecoverableMessage(unknown);
        foreach (var file in _lost)
        {
            if (spares.DescribePossibleCopy(file) is { } doubt)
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

    private static string RecoverableMessage(SpareCopy copy) =>
        $"The file {copy.File.Id} has an intact copy in the store '{copy.Store}'. Run: actorcluster files put-back";
}
