using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>Gives the files that are lost or damaged a new content from backups, former copies or unknown objects.</summary>
/// <remarks>
/// It starts from the files that the database has, so it never brings back one that was deleted or erased. Nodes may run meanwhile.
/// </remarks>
/// <param name="contents">Of the database.</param>
/// <param name="backups">Searched in this order.</param>
/// <param name="tally">Counts the files that are back, and as skipped those of which no backup has a sound copy.</param>
internal sealed class FilePutBack(FileContents contents, IReadOnlyList<Backup> backups, FileTally tally)
{
    /// <summary>Stands for any id in <see cref="Replaceable"/>.</summary>
    public const string All = "all";

    private readonly Dictionary<string, (StoredFile File, string Why)> _lost = [];
    private readonly HashSet<string> _accepted = [];
    private readonly Dictionary<string, IFileStore> _targets = [];
    private FileHashes _known = FileHashes.None;

    /// <summary>
    /// For a restore, it reads only each file's last byte, and ends if a store fails. Otherwise it reads each file whole, and goes on
    /// with the other stores.
    /// </summary>
    public bool IsRestore { get; init; }

    /// <summary>Files without a hash that it replaces if they differ, although the damage may be the backup's.</summary>
    public IReadOnlySet<string> Replaceable { get; init; } = new HashSet<string>();

    /// <inheritdoc cref="SpareCopies.Recognised" />
    public IReadOnlyDictionary<string, string> Recognised { get; init; } = new Dictionary<string, string>();

    private string NoCopy =>
        IsRestore ? "This backup has no sound copy." : "No backup that was searched has a sound copy.";

    private List<StoredFile> StillLost => [.. _lost.Values.Select(lost => lost.File)];

    /// <exception cref="HostException">The database or a store has failed.</exception>
    /// <exception cref="BackupException">A backup's database cannot be read.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        await FindLostAsync(cancel).ConfigureAwait(false);
        await SkipIrreplaceableAsync().ConfigureAwait(false);
        tally.Begin("putting files back", _lost.Count);

        // The plain copies come first: they have a hash of their own, and need no program of PostgreSQL.
        foreach (var backup in backups.TakeWhile(_ => _lost.Count > 0))
            await FromFolderAsync(backup, cancel).ConfigureAwait(false);
        foreach (var backup in backups.TakeWhile(_ => _lost.Count > 0))
            await FromDatabaseAsync(backup, cancel).ConfigureAwait(false);
        var spares = new SpareCopies(contents) { HashOf = _known.Of, Recognised = Recognised };
        await FromStoresAsync(spares, cancel).ConfigureAwait(false);
        foreach (var (file, why) in _lost.Values)
        {
            var problem = $"{why} {spares.DoubtAbout(file)}".TrimEnd();
            if (!_accepted.Contains(file.Id) || Recognised.ContainsKey(file.Id) || (spares.HasFailed && !IsRestore))
                tally.Skip(problem);
            else if (!IsRestore)
                tally.Note($"Given up: {problem}");
        }
    }

    private async Task FindLostAsync(CancellationToken cancel)
    {
        if (!IsRestore)
            _known = new FileHashes(backups);
        var read = 0L;
        await foreach (var file in new FileInventory(contents).AllAsync().ConfigureAwait(false))
        {
            cancel.ThrowIfCancellationRequested();
            tally.Begin($"looking for lost files, after {read++:N0} files");
            await (
                IsRestore
                    ? ExamineAsync(file, cancel)
                    : tally.UnlessStoreFailsAsync(file, () => ExamineAsync(file, cancel))
            ).ConfigureAwait(false);
        }
    }

    private async Task ExamineAsync(StoredFile file, CancellationToken cancel)
    {
        var isChanged = false;
        var check =
            IsRestore ? contents.CheckAsync(file, cancel)
            : file.HasHash || _known.Of(file) is null ? contents.CompareAsync(file, cancel)
            : contents.TryReadAsync(file, 0, CompareWithBackupAsync, cancel);
        var problem = await check.ConfigureAwait(false);
        if (file.IsAccepted(problem))
            _accepted.Add(file.Id);
        if (problem is not null || (isChanged && Replaceable.Overlaps([file.Id, All])))
            _lost[file.Id] = (file, $"{problem ?? file.Damaged} {NoCopy}");
        else if (isChanged)
            tally.Skip($"{file.Damaged} If its download is damaged, add: --replace-changed {file.Id}");
        else if (!IsRestore)
            await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);

        async Task CompareWithBackupAsync(Stream content) =>
            isChanged = !_known.Accepts(file, await BackupFiles.HashOfAsync(content, cancel).ConfigureAwait(false));
    }

    private async Task SkipIrreplaceableAsync()
    {
        foreach (var id in Recognised.Keys.Where(id => !_lost.ContainsKey(id)))
            tally.Skip($"The file '{id}' is not lost, or is deleted.");
        foreach (
            var id in Replaceable.Select(id => id.ToLowerInvariant()).Where(id => id != All && !_lost.ContainsKey(id))
        )
        {
            if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is not { } file)
                tally.Skip($"There is no file '{id}'.");
            else if (_known.Of(file) is null)
                tally.Skip($"No backup that was named has the file {id}. Name the folder with all backups.");
        }
    }

    private async Task FromFolderAsync(Backup backup, CancellationToken cancel)
    {
        var copies = new BackupFiles(backup.Folder) { Known = _known };
        foreach (var file in StillLost.Where(file => copies.HashFor(file) is not null))
        {
            if (await copies.ProblemOfAsync(file, cancel).ConfigureAwait(false) is { } problem)
            {
                _lost[file.Id] = (file, problem);
                _accepted.Remove(file.Id); // The operator has not accepted that this copy is bad.
                continue;
            }

            await using var content = File.OpenRead(copies.PathOf(file.Id));
            await PutBackAsync(file, content, cancel).ConfigureAwait(false);
        }
    }

    private async Task FromDatabaseAsync(Backup backup, CancellationToken cancel)
    {
        var copies = new DatabaseFileCopies(backup);
        var inside = await copies.AmongAsync(StillLost, _known, cancel).ConfigureAwait(false);
        if (copies.HasChanged)
            tally.Note($"{backup.Copy} may have had a lost file, but is missing or has changed, and is not searched.");
        await foreach (var (file, content) in copies.ReadAsync(inside, cancel).ConfigureAwait(false))
            await PutBackAsync(file, content, cancel).ConfigureAwait(false);
    }

    private async Task FromStoresAsync(SpareCopies spares, CancellationToken cancel)
    {
        foreach (var file in StillLost)
        {
            if (await spares.FindFormerAsync(file, cancel).ConfigureAwait(false) is { } former)
                await FromAsync(former, HomeOf(file)).ConfigureAwait(false);
        }

        await foreach (var unknown in spares.FindUnknownAsync(StillLost, cancel).ConfigureAwait(false))
        {
            if (_lost.ContainsKey(unknown.File.Id))
                await FromAsync(unknown, unknown.Store).ConfigureAwait(false);
        }

        async Task FromAsync(SpareCopy copy, string store)
        {
            var file = copy.File;
            try
            {
                if (
                    await spares
                        .TryPutBackAsync(copy, await TargetAsync(store).ConfigureAwait(false), cancel)
                        .ConfigureAwait(false)
                )
                    await CountAsync(file).ConfigureAwait(false);
            }
            catch (HostException cause) when (cause.FileStore is not null)
            {
                // A restore must end, or no node could ever mark that store.
                SkipUnwritten(file, cause);
            }
        }
    }

    private async Task PutBackAsync(StoredFile file, Stream content, CancellationToken cancel)
    {
        try
        {
            var target = await TargetAsync(HomeOf(file)).ConfigureAwait(false);
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await CountAsync(file).ConfigureAwait(false);
        }
        catch (HostException cause) when (cause.FileStore is not null && !IsRestore)
        {
            SkipUnwritten(file, cause);
        }
    }

    private void SkipUnwritten(StoredFile file, HostException cause)
    {
        _lost.Remove(file.Id);
        tally.Skip($"The file {file.Id} has a sound copy, but that was not put back. {cause.Message}");
    }

    /// <summary>The files of a store that was forgotten count as those of the database.</summary>
    private string HomeOf(StoredFile file) =>
        file.Store == DatabaseFileStore.Called ? contents.Stores.Preferred.Name : file.Store;

    /// <summary>That store, or the database in its place.</summary>
    private async Task<IFileStore> TargetAsync(string store)
    {
        if (_targets.TryGetValue(store, out var target))
            return target;
        target = contents.Stores.Named(store);
        if (
            target is GuardedFileStore other
            && (await other.StandingAsync().ConfigureAwait(false)).WhyNoPutBack is { } why
        )
        {
            tally.Note(why);
            target = contents.Stores.Database;
        }

        return _targets[store] = target;
    }

    private async Task CountAsync(StoredFile file)
    {
        _lost.Remove(file.Id);
        await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);
        if (await contents.IsWantedAsync(file.Id).ConfigureAwait(false))
            tally.Count(file.Bytes);
    }
}
