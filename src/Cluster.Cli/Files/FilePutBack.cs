using ActorCluster.Backups;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>
/// Implements <c>actorcluster files put-back</c>: recovers lost or damaged files from backups, from previous copies, or
/// from objects that the database does not know.
/// </summary>
/// <remarks>
/// It starts from the files that the database has, so it never brings back a deleted or erased file. Nodes may run at
/// the same time. It searches a forgotten store only if it is given that store's settings, and never a folder or prefix
/// that the nodes used before their present one.
/// </remarks>
/// <param name="contents">The file contents of the database.</param>
/// <param name="backups">The backups to search, in this order.</param>
/// <param name="progress">Counts the recovered files, and counts as skipped those that could not be recovered.</param>
internal sealed class FilePutBack(FileContents contents, IReadOnlyList<Backup> backups, FileProgress progress)
{
    /// <summary>The value in <see cref="Replaceable"/> that matches every file id.</summary>
    public const string All = "all";

    private readonly Dictionary<string, (StoredFile File, string Reason)> _lost = [];

    /// <summary>The ids of the lost files whose loss the operator has accepted; see <see cref="FileGiveUp"/>.</summary>
    private readonly HashSet<string> _acceptedLosses = [];

    /// <summary>The ids of the files that are missing or damaged, as opposed to unreadable.</summary>
    private readonly HashSet<string> _certainLosses = [];

    /// <summary>The results of <see cref="ResolveTargetAsync"/>, by the name of the requested store.</summary>
    private readonly Dictionary<string, IFileStore> _targets = [];
    private FileHashes _known = FileHashes.None;

    /// <summary>
    /// Whether this is part of a restore. A restore checks only the last byte of each file, and stops if a store fails.
    /// Otherwise each file is read completely, and the run continues with the other stores.
    /// </summary>
    public bool IsRestore { get; init; }

    /// <summary>
    /// The ids that the operator gave with <c>--replace-changed</c>. If a file has no hash of its own and differs from
    /// its copy in a backup, it is unknown which of the two is damaged. Such a file is replaced by the backup's copy
    /// only if it is listed here.
    /// </summary>
    public IReadOnlySet<string> Replaceable { get; init; } = new HashSet<string>();

    /// <inheritdoc cref="UnknownCopies.IdentifiedKeys" />
    public IReadOnlyDictionary<string, string> IdentifiedKeys { get; init; } = new Dictionary<string, string>();

    /// <summary>
    /// If set, it gets the ids of the files that are certainly lost and have no copy, which then count as no problem.
    /// </summary>
    public List<string>? WithoutCopy { get; init; }

    private string NoCopyMessage =>
        IsRestore ? "This backup has no intact copy." : "No backup that was searched has an intact copy.";

    private List<StoredFile> StillLost => [.. _lost.Values.Select(lost => lost.File)];

    /// <exception cref="CallFailedException">The database or a file store failed.</exception>
    /// <exception cref="BackupException">A backup's database cannot be read.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        await FindLostAsync(cancel).ConfigureAwait(false);
        await ReportUnusableIdsAsync().ConfigureAwait(false);
        progress.Begin("putting files back", _lost.Count);

        // The copies in the backups' folders come first, because they have their own hashes and need no PostgreSQL
        // program.
        foreach (var backup in backups.TakeWhile(_ => _lost.Count > 0))
            await RecoverFromFolderAsync(backup, cancel).ConfigureAwait(false);
        foreach (var backup in backups.TakeWhile(_ => _lost.Count > 0))
            await RecoverFromDatabaseAsync(backup, cancel).ConfigureAwait(false);
        var previous = new PreviousCopies(contents) { ExpectedHash = _known.ExpectedHash };
        var spares = new UnknownCopies(contents, previous) { IdentifiedKeys = IdentifiedKeys };
        await RecoverFromStoresAsync(previous, spares, cancel).ConfigureAwait(false);
        foreach (var (file, reason) in _lost.Values)
        {
            var problem = $"{reason} {spares.DoubtAbout(file)}".TrimEnd();
            var isAcceptedLoss = _acceptedLosses.Contains(file.Id) && !IdentifiedKeys.ContainsKey(file.Id);
            if (WithoutCopy is not null && !file.IsGivenUp && _certainLosses.Contains(file.Id) && !spares.HasFailed)
                WithoutCopy.Add(file.Id);
            else if (!isAcceptedLoss || (spares.HasFailed && !IsRestore))
                progress.Skip(problem);
            else if (!IsRestore)
                progress.Note($"Given up earlier: {problem}");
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
            progress.Begin($"looking for lost files, after {read++:N0} files");
            if (IsRestore)
                await CheckFileAsync(file, cancel).ConfigureAwait(false);
            else
                await progress.RunIfStoreWorksAsync(file, () => CheckFileAsync(file, cancel)).ConfigureAwait(false);
        }
    }

    private async Task CheckFileAsync(StoredFile file, CancellationToken cancel)
    {
        var isChanged = false;
        CopyFault? problem;
        if (IsRestore)
            problem = await contents.CheckAsync(file, cancel).ConfigureAwait(false);
        else if (file.HasHash || _known.ExpectedHash(file) is null)
            problem = await contents.VerifyAsync(file, cancel).ConfigureAwait(false);
        else
            problem = await contents.TryReadAsync(file, 0, CompareWithBackupAsync, cancel).ConfigureAwait(false);

        if (problem is { IsLoss: true })
            _certainLosses.Add(file.Id);
        if (file.IsAccepted(problem))
            _acceptedLosses.Add(file.Id);
        if (problem is not null || (isChanged && Replaceable.Overlaps([file.Id, All])))
            _lost[file.Id] = (file, $"{(problem ?? CopyFault.Damaged(file)).Text} {NoCopyMessage}");
        else if (isChanged)
            progress.Skip(
                $"{CopyFault.Damaged(file).Text} If the downloaded file is damaged, add: --replace-changed {file.Id}"
            );
        else if (!IsRestore)
            await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);

        async Task CompareWithBackupAsync(Stream content) =>
            isChanged = !_known.Accepts(file, await BackupFiles.HashOfAsync(content, cancel).ConfigureAwait(false));
    }

    /// <summary>Reports the ids that the operator named but that cannot be acted on.</summary>
    private async Task ReportUnusableIdsAsync()
    {
        foreach (var id in IdentifiedKeys.Keys.Where(id => !_lost.ContainsKey(id)))
            progress.Skip($"The file '{id}' is not lost, or is deleted.");
        foreach (
            var id in Replaceable.Select(id => id.ToLowerInvariant()).Where(id => id != All && !_lost.ContainsKey(id))
        )
        {
            if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is not { } file)
                progress.Skip($"There is no file '{id}'.");
            else if (_known.ExpectedHash(file) is null)
                progress.Skip($"None of the given backups has the file {id}. Specify the folder with all backups.");
        }
    }

    private async Task RecoverFromFolderAsync(Backup backup, CancellationToken cancel)
    {
        var copies = new BackupFiles(backup.Folder) { ExpectedHashes = _known };
        foreach (var file in StillLost.Where(file => copies.HashFor(file) is not null))
        {
            if (await copies.FindProblemAsync(file, cancel).ConfigureAwait(false) is { } problem)
            {
                _lost[file.Id] = (file, problem);
                // Even if the operator has accepted the loss of this file, they may not know that its copy in this
                // backup is damaged too. So have the problem reported.
                _acceptedLosses.Remove(file.Id);
                _certainLosses.Remove(file.Id);
                continue;
            }

            await using var content = File.OpenRead(copies.PathOf(file.Id));
            await PutBackAsync(file, content, cancel).ConfigureAwait(false);
        }
    }

    private async Task RecoverFromDatabaseAsync(Backup backup, CancellationToken cancel)
    {
        var copies = new DatabaseFileCopies(backup);
        var inside = await copies.FindContainedAsync(StillLost, _known, cancel).ConfigureAwait(false);
        if (copies.HasChanged)
            progress.Note(
                $"{backup.DatabaseCopyPath} is missing or has changed, so it was not searched. "
                    + "It may have had a lost file."
            );
        await foreach (var (file, content) in copies.ReadAsync(inside, cancel).ConfigureAwait(false))
            await PutBackAsync(file, content, cancel).ConfigureAwait(false);
    }

    private async Task RecoverFromStoresAsync(PreviousCopies reader, UnknownCopies spares, CancellationToken cancel)
    {
        foreach (var file in StillLost)
        {
            if (await reader.FindPreviousAsync(file, cancel).ConfigureAwait(false) is { } previous)
                await RecoverAsync(previous, TargetStoreName(file)).ConfigureAwait(false);
        }

        await foreach (var unknown in spares.FindUnknownAsync(StillLost, cancel).ConfigureAwait(false))
        {
            if (_lost.ContainsKey(unknown.File.Id))
                await RecoverAsync(unknown, unknown.Store).ConfigureAwait(false);
        }

        async Task RecoverAsync(SpareCopy copy, string store)
        {
            var file = copy.File;
            try
            {
                var target = await ResolveTargetAsync(store).ConfigureAwait(false);
                if (await contents.TryPutBackAsync(reader, copy, target, cancel).ConfigureAwait(false))
                    await MarkRecoveredAsync(file).ConfigureAwait(false);
            }
            catch (CallFailedException cause) when (cause.FileStore is not null)
            {
                // Even a restore continues after this failure. The store may only lack its marker (see StoreMarker),
                // which a node writes. No node can start until the restore has finished, so failing here would block
                // both.
                SkipUnwritten(file, cause);
            }
        }
    }

    private async Task PutBackAsync(StoredFile file, Stream content, CancellationToken cancel)
    {
        try
        {
            var target = await ResolveTargetAsync(TargetStoreName(file)).ConfigureAwait(false);
            await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
            await MarkRecoveredAsync(file).ConfigureAwait(false);
        }
        catch (CallFailedException cause) when (cause.FileStore is not null && !IsRestore)
        {
            SkipUnwritten(file, cause);
        }
    }

    private void SkipUnwritten(StoredFile file, CallFailedException cause)
    {
        _lost.Remove(file.Id);
        progress.Skip($"The file {file.Id} has an intact copy, which could not be put back. {cause.Message}");
    }

    /// <summary>
    /// Returns the store in which a file is put back: its own store or, for a file of the database, the store for new
    /// files. After <c>actorcluster files forget</c>, the files of the forgotten store count as files of the database.
    /// </summary>
    private string TargetStoreName(StoredFile file) =>
        file.Store == DatabaseFileStore.StoreName ? contents.Stores.Preferred.Name : file.Store;

    /// <summary>Returns the named store, or the database if files must not be put back into that store.</summary>
    private async Task<IFileStore> ResolveTargetAsync(string store)
    {
        if (_targets.TryGetValue(store, out var target))
            return target;
        target = contents.Stores.Get(store);
        if (
            target is GuardedFileStore external
            && (await external.ReadStatusAsync().ConfigureAwait(false)).PutBackRejection is { } reason
        )
        {
            progress.Note(reason);
            target = contents.Stores.Database;
        }

        return _targets[store] = target;
    }

    private async Task MarkRecoveredAsync(StoredFile file)
    {
        _lost.Remove(file.Id);
        await FileGiveUp.UndoAsync(contents.Tables, file).ConfigureAwait(false);
        if (await contents.IsLiveAsync(file.Id).ConfigureAwait(false))
            progress.Count(file.Bytes);
    }
}
