using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>The files outside the database, as a backup has them.</summary>
/// <param name="Count">How many it has.</param>
/// <param name="Sha256">Of their index.</param>
/// <param name="Lost">How many more the database names, which their stores had lost or could not read.</param>
internal sealed record BackedUpFiles(long Count, string Sha256, long Lost);

/// <summary>A backup's copies of the files outside the database: <c>files/ID</c>, and an index in the format of <c>sha256sum</c>.</summary>
internal sealed class BackupFiles(string folder)
{
    public const string IndexName = "files.sha256";

    private const string Files = "files";

    private readonly string _index = Path.Combine(folder, IndexName);

    /// <summary>What the files should be.</summary>
    public FileHashes Known { get; init; } = FileHashes.None;

    /// <summary>Each file that it has, with its SHA-256.</summary>
    public IEnumerable<(string Id, string Sha256)> Entries =>
        File.Exists(_index) ? File.ReadLines(_index).Select(line => (Path.GetFileName(line), line.Split(' ')[0])) : [];

    private Dictionary<string, string> Listed => field ??= Entries.DistinctBy(entry => entry.Id).ToDictionary();

    /// <summary>Null if no file is outside the database.</summary>
    public BackedUpFiles? SummaryOf(FileTally tally) =>
        File.Exists(_index) ? new(Entries.LongCount(), Manifest.HashOf(_index), tally.Skipped) : null;

    /// <summary>None if the index is not the one that the manifest names.</summary>
    public IEnumerable<(string Id, string Sha256)> EntriesIfSound(BackedUpFiles? expected) =>
        File.Exists(_index) && Manifest.HashOf(_index) == expected?.Sha256 ? Entries : [];

    public string PathOf(string id) => Path.Combine(folder, Files, Path.GetFileName(id));

    /// <summary>The hash that its copy of a file must have; null if it has none.</summary>
    public string? HashFor(StoredFile file) =>
        Listed.TryGetValue(file.Id, out var listed) || File.Exists(PathOf(file.Id)) ? Known.Of(file) ?? listed : null;

    /// <summary>Why it has no sound copy of a file; null if it has one.</summary>
    public async Task<string?> ProblemOfAsync(StoredFile file, CancellationToken cancel) =>
        HashFor(file) is { } hash ? await DamageOfAsync(PathOf(file.Id), hash, cancel).ConfigureAwait(false)
        : File.Exists(PathOf(file.Id))
            ? $"The backup's list lacks the hash of the file {file.Id}. To trust its copy, run in {folder}: "
                + $"sha256sum {Files}/* > {IndexName}"
        : $"The backup lacks the file {file.Id}.";

    /// <summary>
    /// Copies those that it lacks. Called before the database is copied, for files that are deleted afterwards, and again after it,
    /// for those that came meanwhile.
    /// </summary>
    /// <exception cref="BackupException">A store cannot be read.</exception>
    public Task CopyAsync(FileContents contents, FileTally tally, CancellationToken cancel) =>
        GuardAsync(async () =>
        {
            var inventory = new FileInventory(contents);
            var use = await inventory.UseAsync().ConfigureAwait(false);
            tally.Begin(
                "copying files",
                use.Where(store => store.Store != DatabaseFileStore.Called).Sum(store => store.Files)
            );
            tally.ForgetSkipped();
            await foreach (var file in inventory.OutsideDatabaseAsync().ConfigureAwait(false))
            {
                if (File.Exists(PathOf(file.Id)))
                    continue;

                // Made again, it would be readable for all users.
                if (!Directory.Exists(folder))
                    throw new BackupException($"{folder} was deleted. Let only one backup run at a time.");
                Directory.CreateDirectory(Path.Combine(folder, Files));
                var line = await CopyAsync(contents, file, tally, cancel).ConfigureAwait(false);
                FaultPoints.Pass("write", _index);
                await File.AppendAllTextAsync(_index, line, cancel).ConfigureAwait(false);
            }
        });

    /// <summary>Called right before the snapshot: a backup that is dated after an erasure must not have that user's files.</summary>
    public async Task DropDeletedAsync(FileContents contents, CancellationToken cancel)
    {
        var existing = await new FileInventory(contents)
            .AllAsync()
            .Select(file => file.Id)
            .ToHashSetAsync(null, cancel)
            .ConfigureAwait(false);
        var copies = Entries.ToLookup(entry => existing.Contains(entry.Id));
        if (!copies.Contains(false))
            return;
        foreach (var (id, _) in copies[false])
            Disk.DeleteFile(PathOf(id));
        FaultPoints.Pass("create", _index);
        await File.WriteAllTextAsync(
                _index,
                string.Concat(copies[true].Select(entry => LineOf(entry.Id, entry.Sha256))),
                cancel
            )
            .ConfigureAwait(false);
    }

    /// <exception cref="BackupException">A file is missing or has changed.</exception>
    public async Task VerifyAsync(BackedUpFiles expected, CancellationToken cancel)
    {
        if (await DamageOfAsync(_index, expected.Sha256, cancel).ConfigureAwait(false) is { } ofIndex)
            throw new BackupException(
                $"{ofIndex} The backup can still be restored, perhaps without files from before 0.4.0."
            );
        var damaged = new FileTally();
        foreach (var (id, hash) in Entries)
        {
            if (await DamageOfAsync(PathOf(id), hash, cancel).ConfigureAwait(false) is { } damage)
                damaged.Skip(damage);
        }

        if (damaged.Skipped == 0)
            return;
        throw new BackupException(
            $"{string.Join(" ", damaged.Problems)} In all, {damaged.Skipped} of its {expected.Count} files are damaged; "
                + "the others can be restored. Take another backup."
        );
    }

    /// <summary>Runs work on the file stores, and throws their failures as those of the backup.</summary>
    public static async Task GuardAsync(Func<Task> work)
    {
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (HostException cause)
        {
            throw new BackupException(cause.Message);
        }
    }

    /// <summary>False also for a file that is missing, but not for one that cannot be examined.</summary>
    public static async Task<bool> HasHashAsync(string file, string hash, CancellationToken cancel)
    {
        try
        {
            await using var content = File.OpenRead(file);
            return await HashOfAsync(content, cancel).ConfigureAwait(false) == hash;
        }
        catch (Exception cause) when (cause is FileNotFoundException or DirectoryNotFoundException)
        {
            return false;
        }
    }

    public static async Task<string> HashOfAsync(Stream content, CancellationToken cancel) =>
        Convert.ToHexStringLower(await SHA256.HashDataAsync(content, cancel).ConfigureAwait(false));

    /// <summary>Null for a file that has that hash.</summary>
    public static async Task<string?> DamageOfAsync(string file, string hash, CancellationToken cancel)
    {
        try
        {
            return await HasHashAsync(file, hash, cancel).ConfigureAwait(false) ? null
                : File.Exists(file) ? $"{file} has changed since it was made."
                : $"{file} is missing.";
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return $"{file} cannot be read: {cause.Message}";
        }
    }

    private static string LineOf(string id, string hash) => $"{hash}  {Files}/{id}\n";

    /// <summary>Returns its line of the index; empty if it cannot be read, or has been deleted.</summary>
    private async Task<string> CopyAsync(
        FileContents contents,
        StoredFile file,
        FileTally tally,
        CancellationToken cancel
    )
    {
        var path = PathOf(file.Id);
        var isCopied = false;
        var hash = "";
        var problem = await contents.TryReadAsync(file, 0, WriteAsync, cancel).ConfigureAwait(false);
        if (isCopied && !Known.Accepts(file, hash))
        {
            // No node notices this of a file without a hash, so a former copy must not hide it.
            tally.Skip(file, file.Damaged);
            isCopied = false;
        }
        else if (problem is not null)
        {
            var spares = new SpareCopies(contents) { HashOf = Known.Of };
            if (await spares.TryReadFormerAsync(file, WriteAsync, cancel).ConfigureAwait(false))
                tally.Note(
                    $"{problem} The backup has its copy from before a move. To repair the store, run: actorcluster files put-back"
                );
            else
                tally.Skip(file, problem);
        }

        if (!isCopied)
        {
            Disk.DeleteFile(path);
            return "";
        }

        tally.Count(file.Bytes);
        return LineOf(file.Id, hash);

        async Task WriteAsync(Stream content)
        {
            await Disk.WriteAsync(path, content, file.Bytes, cancel).ConfigureAwait(false);
            (hash, isCopied) = (Manifest.HashOf(path), true);
        }
    }
}
