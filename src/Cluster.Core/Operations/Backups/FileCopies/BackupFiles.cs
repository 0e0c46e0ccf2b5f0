using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// The manifest's summary of the backed-up files from outside the database. The property names are stored in
/// <c>manifest.json</c>.
/// </summary>
/// <param name="Count">The number of files in the backup.</param>
/// <param name="Sha256">The hash of the index of those files.</param>
/// <param name="Lost">
/// The number of further files that the database refers to, but that their stores had lost or could not read.
/// </param>
internal sealed record BackedUpFiles(long Count, string Sha256, long Lost);

/// <summary>
/// Writes and verifies a backup's copies of the files that are outside the database. Each copy is <c>files/ID</c>, and
/// an index in the format of <c>sha256sum</c> lists them.
/// </summary>
/// <remarks>
/// A backup can lack a file that was uploaded while it ran, and was then deleted or moved to the database. A restore
/// lists such files.
/// </remarks>
internal sealed class BackupFiles(string folder)
{
    public const string IndexName = "files.sha256";

    private const string FilesFolderName = "files";

    private readonly string _index = Path.Combine(folder, IndexName);

    /// <summary>The expected hashes of the files.</summary>
    public FileHashes ExpectedHashes { get; init; } = FileHashes.None;

    /// <summary>The id and SHA-256 of each file in the index.</summary>
    public IEnumerable<(string Id, string Sha256)> Entries =>
        File.Exists(_index) ? File.ReadLines(_index).Select(line => (Path.GetFileName(line), line.Split(' ')[0])) : [];

    private Dictionary<string, string> IndexedHashes => field ??= Entries.DistinctBy(entry => entry.Id).ToDictionary();

    /// <summary>Returns the summary for the manifest, or null if no file is outside the database.</summary>
    public BackedUpFiles? SummaryOf(FileProgress progress) =>
        File.Exists(_index) ? new(Entries.LongCount(), Manifest.HashOf(_index), progress.Skipped) : null;

    /// <summary>
    /// Returns the <see cref="Entries"/>, or nothing if the index does not match the hash in the manifest.
    /// </summary>
    public IEnumerable<(string Id, string Sha256)> EntriesIfIntact(BackedUpFiles? expected) =>
        File.Exists(_index) && Manifest.HashOf(_index) == expected?.Sha256 ? Entries : [];

    public string PathOf(string id) => Path.Combine(folder, FilesFolderName, Path.GetFileName(id));

    /// <summary>
    /// Returns the hash that the backup's copy of a file must have, or null if there is no copy or its hash is unknown.
    /// </summary>
    public string? HashFor(StoredFile file) =>
        IndexedHashes.TryGetValue(file.Id, out var listed) || File.Exists(PathOf(file.Id))
            ? ExpectedHashes.ExpectedHash(file) ?? listed
            : null;

    /// <summary>Returns why the backup has no intact copy of a file, or null if it has one.</summary>
    public async Task<string?> FindProblemAsync(StoredFile file, CancellationToken cancel)
    {
        if (HashFor(file) is { } hash)
            return await FindDamageAsync(PathOf(file.Id), hash, cancel).ConfigureAwait(false);
        return File.Exists(PathOf(file.Id))
            ? $"The backup's index of files lacks the hash of the file {file.Id}. To trust its copy, run in {folder}: "
                + $"sha256sum {FilesFolderName}/* > {IndexName}"
            : $"The backup lacks the file {file.Id}.";
    }

    /// <summary>
    /// Copies the files that the backup does not have yet. It is called twice. The call before the database snapshot
    /// saves files that are in the snapshot but are deleted soon after it. The call after the snapshot adds the files
    /// that were uploaded during the first call.
    /// </summary>
    /// <exception cref="BackupException">A file store cannot be read.</exception>
    public Task CopyAsync(FileContents contents, FileProgress progress, CancellationToken cancel) =>
        GuardAsync(async () =>
        {
            var inventory = new FileInventory(contents);
            var usage = await inventory.ReadUsageAsync().ConfigureAwait(false);
            progress.Begin(
                "copying files",
                usage.Where(store => store.Store != DatabaseFileStore.StoreName).Sum(store => store.Files)
            );
            progress.ForgetSkipped();
            await foreach (var file in inventory.OutsideDatabaseAsync().ConfigureAwait(false))
            {
                if (File.Exists(PathOf(file.Id)))
                    continue;

                // CreateDirectory would recreate a deleted backup folder, and make it readable for all users.
                if (!Directory.Exists(folder))
                    throw new BackupException($"{folder} was deleted. Run only one backup at a time.");
                Directory.CreateDirectory(Path.Combine(folder, FilesFolderName));
                var line = await CopyAsync(contents, file, progress, cancel).ConfigureAwait(false);
                FaultPoints.Pass("write", _index);
                await File.AppendAllTextAsync(_index, line, cancel).ConfigureAwait(false);
            }
        });

    /// <summary>
    /// Deletes the copies of files that no longer exist. It is called right before the snapshot, because a backup that
    /// is dated after an erasure must not contain that user's files.
    /// </summary>
    public async Task DropDeletedAsync(FileContents contents, CancellationToken cancel)
    {
        var existing = await new FileInventory(contents)
            .AllAsync()
            .Select(file => file.Id)
            .ToHashSetAsync(null, cancel)
            .ConfigureAwait(false);
        var entriesByExistence = Entries.ToLookup(entry => existing.Contains(entry.Id));
        var deleted = entriesByExistence[false];
        var remaining = entriesByExistence[true];
        if (!deleted.Any())
            return;
        foreach (var (id, _) in deleted)
            Disk.DeleteFile(PathOf(id));
        FaultPoints.Pass("create", _index);
        await File.WriteAllTextAsync(
                _index,
                string.Concat(remaining.Select(entry => LineOf(entry.Id, entry.Sha256))),
                cancel
            )
            .ConfigureAwait(false);
    }

    /// <exception cref="BackupException">A file is missing or has changed.</exception>
    public async Task VerifyAsync(BackedUpFiles expected, CancellationToken cancel)
    {
        if (await FindDamageAsync(_index, expected.Sha256, cancel).ConfigureAwait(false) is { } indexDamage)
            throw new BackupException(
                $"{indexDamage} The backup can still be restored, "
                    + "but perhaps without the files that were stored without a hash."
            );
        var damaged = new FileProgress();
        foreach (var (id, hash) in Entries)
        {
            if (await FindDamageAsync(PathOf(id), hash, cancel).ConfigureAwait(false) is { } damage)
                damaged.Skip(damage);
        }

        if (damaged.Skipped == 0)
            return;
        throw new BackupException(
            $"{string.Join(" ", damaged.Problems)} In all, {damaged.Skipped} of its {expected.Count} files "
                + "are damaged; the others can be restored. Use or make another backup."
        );
    }

    /// <summary>Runs work on the file stores, and rethrows their failures as <see cref="BackupException"/>.</summary>
    public static async Task GuardAsync(Func<Task> work)
    {
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (CallFailedException cause)
        {
            throw new BackupException(cause.Message);
        }
    }

    /// <summary>
    /// Returns whether a file has the given hash. Returns false for a missing file, and throws for an unreadable one.
    /// </summary>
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

    /// <summary>Returns why a file is missing, unreadable or changed, or null if it has the given hash.</summary>
    public static async Task<string?> FindDamageAsync(string file, string hash, CancellationToken cancel)
    {
        try
        {
            if (await HasHashAsync(file, hash, cancel).ConfigureAwait(false))
                return null;
            return File.Exists(file) ? $"{file} has changed since it was made." : $"{file} is missing.";
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return $"{file} cannot be read: {cause.Message}";
        }
    }

    private static string LineOf(string id, string hash) => $"{hash}  {FilesFolderName}/{id}\n";

    /// <summary>
    /// Copies one file. Returns its line for the index, or an empty string if the file cannot be read or has been
    /// deleted.
    /// </summary>
    private async Task<string> CopyAsync(
        FileContents contents,
        StoredFile file,
        FileProgress progress,
        CancellationToken cancel
    )
    {
        var path = PathOf(file.Id);
        var isCopied = false;
        var hash = "";
        var problem = await contents.TryReadAsync(file, 0, WriteAsync, cancel).ConfigureAwait(false);
        if (isCopied && !ExpectedHashes.Accepts(file, hash))
        {
            // No hash was stored when this file was uploaded, and its content differs from its copy in an earlier
            // backup. Without a stored hash, the nodes cannot detect that damage, so only the backup can report it.
            // Count the file as skipped, instead of falling back to a previous copy as the next branch does.
            progress.Skip(file, CopyFault.Damaged(file));
            isCopied = false;
        }
        else if (problem is not null)
        {
            var spares = new PreviousCopies(contents) { ExpectedHash = ExpectedHashes.ExpectedHash };
            if (await spares.TryReadPreviousAsync(file, WriteAsync, cancel).ConfigureAwait(false))
                progress.Note(
                    $"{problem.Text} The backup has its copy from before a move. "
                        + "To repair the store, run: actorcluster files put-back"
                );
            else
                progress.Skip(file, problem);
        }

        if (!isCopied)
        {
            Disk.DeleteFile(path);
            return "";
        }

        progress.Count(file.Bytes);
        return LineOf(file.Id, hash);

        async Task WriteAsync(Stream content)
        {
            await Disk.WriteAsync(path, content, file.Bytes, cancel).ConfigureAwait(false);
            hash = Manifest.HashOf(path);
            isCopied = true;
        }
    }
}
