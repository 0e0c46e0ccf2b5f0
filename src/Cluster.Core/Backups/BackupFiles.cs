using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>The files outside the database, as a backup has them.</summary>
/// <param name="Count">How many it has.</param>
/// <param name="Sha256">Of their index.</param>
/// <param name="Lost">How many more the database names, which their stores did not have.</param>
internal sealed record BackedUpFiles(long Count, string Sha256, long Lost);

/// <summary>A backup's copies of the files outside the database: <c>files/ID</c>, and an index in the format of <c>sha256sum</c>.</summary>
internal sealed class BackupFiles(string folder)
{
    private const string Files = "files";

    private readonly string _index = Path.Combine(folder, "files.sha256");
    private long _count;
    private long _lost;

    /// <summary>Null if no file is outside the database.</summary>
    public BackedUpFiles? Summary => File.Exists(_index) ? new(_count, Manifest.HashOf(_index), _lost) : null;

    /// <summary>
    /// Copies those that it lacks. Called before the database is copied, for files that are deleted afterwards, and again after it,
    /// for those that came meanwhile.
    /// </summary>
    /// <exception cref="BackupException">A store cannot be read.</exception>
    public Task CopyAsync(FileContents contents, CancellationToken cancel) => GuardAsync(async () =>
    {
        _lost = 0;
        await foreach (var file in new FileInventory(contents).OutsideDatabaseAsync().ConfigureAwait(false))
        {
            if (File.Exists(PathOf(file.Id))) continue;
            Directory.CreateDirectory(Path.Combine(folder, Files));
            var isCopied = await TryCopyAsync(contents, file, cancel).ConfigureAwait(false);
            await File.AppendAllTextAsync(_index, isCopied ? $"{Manifest.HashOf(PathOf(file.Id))}  {Files}/{file.Id}\n" : "", cancel)
                .ConfigureAwait(false);
            if (isCopied) _count++;
            else if (await contents.ExistsAsync(file.Id).ConfigureAwait(false)) _lost++;
        }
    });

    /// <exception cref="BackupException">A file is missing or has changed.</exception>
    public async Task VerifyAsync(BackedUpFiles expected, CancellationToken cancel)
    {
        await ExpectAsync(_index, expected.Sha256, cancel).ConfigureAwait(false);
        foreach (var line in File.ReadLines(_index))
            await ExpectAsync(PathOf(Path.GetFileName(line)), line.Split(' ')[0], cancel).ConfigureAwait(false);
    }

    /// <summary>Gives a restored database its own copies, in the store that takes new files.</summary>
    /// <exception cref="BackupException">The store has failed.</exception>
    public Task RestoreAsync(FileContents contents, CancellationToken cancel) => GuardAsync(async () =>
    {
        await foreach (var file in new FileInventory(contents).OutsideDatabaseAsync().ConfigureAwait(false))
        {
            if (!File.Exists(PathOf(file.Id))) continue;
            await using var content = File.OpenRead(PathOf(file.Id));
            await contents.ReplaceAsync(file.Id, content, file.Bytes, contents.Stores.Preferred, cancel).ConfigureAwait(false);
        }
    });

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

    private static async Task ExpectAsync(string file, string hash, CancellationToken cancel)
    {
        if (!File.Exists(file)) throw new BackupException($"{file} is missing. Take another backup.");
        await using var content = File.OpenRead(file);
        if (Convert.ToHexStringLower(await SHA256.HashDataAsync(content, cancel).ConfigureAwait(false)) != hash)
            throw new BackupException($"{file} has changed since it was made. Take another backup.");
    }

    private string PathOf(string id) => Path.Combine(folder, Files, Path.GetFileName(id));

    /// <summary>False if the store has lost it, or its end. A store that breaks off fails the backup.</summary>
    private async Task<bool> TryCopyAsync(FileContents contents, StoredFile file, CancellationToken cancel)
    {
        try
        {
            await using var content = await contents.OpenAsync(file.Id, 0, file.Bytes, cancel).ConfigureAwait(false);
            if (content is null) return false;
            await using var copy = File.Create(PathOf(file.Id));
            await content.CopyToAsync(copy, ForwardStream.PieceBytes, cancel).ConfigureAwait(false);
            copy.Flush(flushToDisk: true);
            return true;
        }
        catch (DownloadException cutShort) when (cutShort.InnerException is null)
        {
            File.Delete(PathOf(file.Id));
            return false;
        }
    }
}
