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
    private FileHashes _known = FileHashes.None;

    /// <summary>Whether it reads each file whole, to find those that are damaged. Otherwise it reads the last byte.</summary>
    public bool ComparesContents { get; init; } = true;

    /// <summary>Files without a hash that it replaces if they differ, although the damage may be the backup's.</summary>
    public IReadOnlySet<string> Replaceable { get; init; } = new HashSet<string>();

    /// <summary>A restore, which compares no contents, has only its own backup.</summary>
    private string NoCopy => ComparesContents ? "No backup has a sound copy." : "This backup has no sound copy.";

    private List<StoredFile> StillLost => [.. _lost.Values.Select(lost => lost.File)];

    /// <exception cref="HostException">The database or a store has failed.</exception>
    /// <exception cref="BackupException">A backup's database cannot be read.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        await FindLostAsync(cancel).ConfigureAwait(false);
        tally.Begin("putting files back", _lost.Count);

        // The plain copies come first: they have a hash of their own, and need no program of PostgreSQL.
        foreach (var backup in backups.TakeWhile(_ => _lost.Count > 0)) await FromFolderAsync(backup, cancel).ConfigureAwait(false);
        foreach (var backup in backups.TakeWhile(_ => _lost.Count > 0)) await FromDatabaseAsync(backup, cancel).ConfigureAwait(false);
        foreach (var file in StillLost) await FromFormerCopyAsync(file, cancel).ConfigureAwait(false);
        foreach (var store in contents.Stores.Others) await FromUnknownObjectsAsync(store, cancel).ConfigureAwait(false);
        foreach (var (_, why) in _lost.Values) tally.Skip(why);
    }

    private async Task FindLostAsync(CancellationToken cancel)
    {
        if (ComparesContents) _known = new FileHashes(backups);
        var read = 0L;
        await foreach (var file in new FileInventory(contents).AllAsync().ConfigureAwait(false))
        {
            cancel.ThrowIfCancellationRequested();
            tally.Begin($"looking for lost files, after {read++:N0} files");
            var isChanged = false;
            var check = !ComparesContents ? contents.CheckAsync(file, cancel)
                : file.HasHash || _known.Of(file) is null ? contents.CompareAsync(file, cancel)
                : contents.TryReadAsync(file, 0, CompareWithBackupAsync, cancel);
            var problem = await check.ConfigureAwait(false);
            if (problem is not null || (isChanged && Replaceable.Overlaps([file.Id, All])))
                _lost[file.Id] = (file, $"{problem ?? file.Damaged} {NoCopy}");
            else if (isChanged)
                tally.Skip($"{file.Damaged} If its download is damaged, add: --replace-changed {file.Id}");

            async Task CompareWithBackupAsync(Stream content) =>
                isChanged = !_known.Accepts(file, await BackupFiles.HashOfAsync(content, cancel).ConfigureAwait(false));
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
        await foreach (var (file, content) in copies.ReadAsync(inside, cancel).ConfigureAwait(false))
            await PutBackAsync(file, content, cancel).ConfigureAwait(false);
    }

    private async Task FromFormerCopyAsync(StoredFile file, CancellationToken cancel)
    {
        foreach (var (store, key) in await new FileInventory(contents).FormerCopiesAsync(file).ConfigureAwait(false))
        {
            if (_lost.ContainsKey(file.Id)) await FromObjectAsync(file, store, key, null, cancel).ConfigureAwait(false);
        }
    }

    /// <summary>A store that was forgotten has such objects, and so has one whose files were moved after a restore's backup.</summary>
    private async Task FromUnknownObjectsAsync(GuardedFileStore store, CancellationToken cancel)
    {
        var wanted = StillLost.Where(file => _known.Of(file) is not null).ToList();
        if (wanted.Count == 0) return;
        var (byHash, longest) = (wanted.ToLookup(_known.Of), wanted.Max(file => file.Bytes));
        try
        {
            await foreach (var key in contents.Strays.WithoutRowAsync(store, cancel).ConfigureAwait(false))
            {
                var same = byHash[await HashOfAsync(store, key, longest, cancel).ConfigureAwait(false)];
                foreach (var file in same.Where(file => _lost.ContainsKey(file.Id)))
                    await FromObjectAsync(file, store.Name, key, store, cancel).ConfigureAwait(false);
                if (_lost.Count == 0) return;
            }
        }
        catch (HostException cause) when (cause.FileStore is not null)
        {
            foreach (var file in wanted) Note(file, $"Unknown objects were not searched for it: {cause.Message}");
        }
    }

    /// <summary>Of its first bytes, up to that length. Null for an object that is gone or cannot be read, which is of no use.</summary>
    private static async Task<string?> HashOfAsync(GuardedFileStore store, string key, long length, CancellationToken cancel)
    {
        try
        {
            await using var content = await store.OpenAsync(key, 0, length, cancel).ConfigureAwait(false);
            if (content is null) return null;
            await using var hashed = new HashingStream(content);
            await using var part = new DownloadStream(hashed, length, store.Name) { MayEndEarly = true };
            await part.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel).ConfigureAwait(false);
            return hashed.Sha256;
        }
        catch (Exception cause) when (cause is DownloadException or HostException { IsOfOneObject: true })
        {
            return null;
        }
    }

    private async Task FromObjectAsync(StoredFile file, string store, string key, IFileStore? target, CancellationToken cancel)
    {
        try
        {
            if (await contents.Stores.Named(store).OpenAsync(key, 0, file.Bytes, cancel).ConfigureAwait(false) is not { } copy) return;
            await using var content = new DownloadStream(copy, file.Bytes, store, _known.Of(file) ?? "");
            await PutBackAsync(file, content, cancel, target).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is DownloadException or HostException { FileStore: not null })
        {
            Note(file, $"Its copy in the store '{store}' was of no use: {cause.Message}");
        }
    }

    private void Note(StoredFile file, string further)
    {
        if (_lost.TryGetValue(file.Id, out var lost)) _lost[file.Id] = (file, $"{lost.Why} {further}");
    }

    private async Task PutBackAsync(StoredFile file, Stream content, CancellationToken cancel, IFileStore? target = null)
    {
        // The files of a store that was forgotten count as those of the database.
        target ??= file.Store == DatabaseFileStore.Called ? contents.Stores.Preferred : contents.Stores.Named(file.Store);
        await contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel).ConfigureAwait(false);
        _lost.Remove(file.Id);
        if (await contents.ExistsAsync(file.Id).ConfigureAwait(false)) tally.Count(file.Bytes);
    }
}
