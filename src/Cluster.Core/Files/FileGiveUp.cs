using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>Records that files stay lost or damaged, so that they are no fault any more. Their rows stay.</summary>
/// <remarks>Calls throw <see cref="HostException"/>.</remarks>
internal sealed class FileGiveUp(FileContents contents, FileTally tally)
{
    private readonly List<StoredFile> _lost = [];

    /// <summary>How many files <see cref="ChooseAsync"/> has found.</summary>
    public int Count => _lost.Count;

    /// <summary>For a file that is sound again, so that its next loss is a fault.</summary>
    public static Task UndoAsync(FileTables tables, StoredFile file) =>
        file.IsGivenUp
            ? tables.WriteAsync($"DELETE FROM {tables.GivenUp} WHERE file = @file", ("file", file.Id))
            : Task.CompletedTask;

    /// <summary>Returns why it must not run, as that one of the files can be saved; else null.</summary>
    /// <param name="ids">Null for those whose loss the database itself shows, since the tool may have an old copy of a store.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<string?> ChooseAsync(List<string>? ids, CancellationToken cancel)
    {
        if (!await contents.Tables.HasAsync(contents.Tables.GivenUp).ConfigureAwait(false))
            return "No node of 0.4.0 or newer has used this database. Start one first.";
        var (inventory, spares) = (new FileInventory(contents), new SpareCopies(contents));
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
            if (await contents.CompareAsync(file, cancel).ConfigureAwait(false) is var problem && !file.IsLoss(problem))
                return problem is null ? $"The file {id} is sound." : $"{problem} It may be sound: remove that cause.";
            if (await spares.FindFormerAsync(file, cancel).ConfigureAwait(false) is { } former)
                return Saved(former);
            _lost.Add(file);
        }

        if (
            await spares.FindUnknownAsync(_lost, cancel).FirstOrDefaultAsync(cancel).ConfigureAwait(false) is
            { } unknown
        )
            return Saved(unknown);
        foreach (var file in _lost)
        {
            if (spares.DoubtAbout(file) is { } doubt)
                tally.Note($"The file {file.Id} may have a sound copy. {doubt}");
        }

        return null;
    }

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
            tally.Count(file.Bytes);
        }
    }

    private static string Saved(SpareCopy copy) =>
        $"The file {copy.File.Id} has a sound copy in the store '{copy.Store}'. Run: actorcluster files put-back";
}
