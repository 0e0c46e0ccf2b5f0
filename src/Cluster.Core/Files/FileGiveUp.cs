using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>Deletes files that stay lost or damaged, and leaves their messages. Calls throw <see cref="HostException"/>.</summary>
internal sealed class FileGiveUp(FileContents contents, FileTally tally)
{
    private readonly List<StoredFile> _lost = [];

    /// <summary>How many files <see cref="ChooseAsync"/> has found.</summary>
    public int Count => _lost.Count;

    /// <summary>Only a copy that is found sound saves a file.</summary>
    public bool DespiteDoubts { get; init; }

    /// <summary>Returns why one of the files may still be saved, so that none must be deleted; else null.</summary>
    /// <param name="ids">Null for those whose loss the database itself shows, since the tool may have an old copy of a store.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<string?> ChooseAsync(List<string>? ids, CancellationToken cancel)
    {
        var (inventory, spares) = (new FileInventory(contents), new SpareCopies(contents));
        foreach (var id in ids ?? await inventory.WithoutContentAsync().ToListAsync(cancel).ConfigureAwait(false))
        {
            if (await inventory.FindAsync(id).ConfigureAwait(false) is not { } file)
                return $"There is no file '{id}'. To list the lost ones, run: actorcluster check --contents";
            if (await contents.CompareAsync(file, cancel).ConfigureAwait(false) is var problem && !file.IsLoss(problem))
                return problem is null ? $"The file {id} is sound." : $"{problem} It may be sound: remove that cause.";
            if (await spares.FindFormerAsync(file, cancel).ConfigureAwait(false) is { } former) return Saved(former);
            _lost.Add(file);
        }

        if (await spares.FindUnknownAsync(_lost, cancel).FirstOrDefaultAsync(cancel).ConfigureAwait(false) is { } unknown)
            return Saved(unknown);
        return !DespiteDoubts && _lost.FindAll(file => spares.DoubtAbout(file) is not null) is [var first, ..] doubtful
            ? $"{doubtful.Count:N0} files may have a sound copy, such as {first.Id}. {spares.DoubtAbout(first)} "
                + "Only if you have ruled that out for each of them, add --despite-doubts."
            : null;
    }

    /// <summary>Nodes delete what is left of their contents.</summary>
    public async Task RunAsync()
    {
        foreach (var file in _lost)
        {
            await contents.Tables.WriteAsync($"DELETE FROM {contents.Tables.Files} WHERE id = @file", ("file", file.Id))
                .ConfigureAwait(false);
            tally.Count(file.Bytes);
        }
    }

    private static string Saved(SpareCopy copy) =>
        $"The file {copy.File.Id} has a sound copy in the store '{copy.Store}'. Run: actorcluster files put-back";
}
