using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// Writes and reads the list of the intact files inside a backup's database copy. Each line has a file's SHA-256 and
/// id. A file that was not verified, for example because it was uploaded during the backup, has <see cref="Unchecked"/>
/// instead of a hash.
/// </summary>
internal static class DatabaseFileList
{
    public const string Name = "in-database.txt";
    public const string Unchecked = "?";

    /// <summary>
    /// Reads all lines. Returns null if the list no longer matches its hash in the manifest, or if the backup has no
    /// list.
    /// </summary>
    public static IEnumerable<(string Id, string Sha256)>? ReadLines(Backup backup)
    {
        var path = Path.Combine(backup.Folder, Name);
        return File.Exists(path) && Manifest.HashOf(path) == backup.Manifest.DatabaseFilesSha256
            ? File.ReadLines(path).Select(line => line.Split("  ")).Select(fields => (fields[1], fields[0]))
            : null;
    }

    /// <summary>Reads the lines of the verified files. Returns null as <see cref="ReadLines"/> does.</summary>
    public static IEnumerable<(string Id, string Sha256)>? ReadVerified(Backup backup) =>
        ReadLines(backup)?.Where(line => line.Sha256 != Unchecked);

    /// <summary>Returns how the list itself is damaged, or null if it is intact or the backup has none.</summary>
    public static async Task<string?> FindDamageAsync(Backup backup, CancellationToken cancel) =>
        backup.Manifest.DatabaseFilesSha256 is { } hash
            ? await BackupFiles.FindDamageAsync(Path.Combine(backup.Folder, Name), hash, cancel).ConfigureAwait(false)
            : null;

    /// <summary>
    /// Verifies the files in the database before it is copied, and returns the hashes of the intact ones by id.
    /// </summary>
    /// <param name="contents">The file contents of the database.</param>
    /// <param name="known">The expected hashes.</param>
    /// <param name="progress">Counts the lost and damaged files as skipped.</param>
    /// <param name="cancel">Stops the verification.</param>
    public static async Task<Dictionary<string, string>> FindAsync(
        FileContents contents,
        FileHashes known,
        FileProgress progress,
        CancellationToken cancel
    )
    {
        var inventory = new FileInventory(contents);
        await foreach (var file in inventory.BrokenAsync().Where(file => !file.IsGivenUp).ConfigureAwait(false))
            progress.Skip($"The database lacks a part of the file {file.Id}.");
        await foreach (var file in inventory.WithoutContentAsync().Where(file => !file.IsGivenUp).ConfigureAwait(false))
            progress.Skip($"The file {file.Id} has no content in any store.");
        Dictionary<string, string> intact = [];
        await foreach (var file in inventory.InsideDatabaseAsync().ConfigureAwait(false))
        {
            // Read the pieces directly. A file that is moved in the meantime keeps its pieces for a while, and its new
            // store may not be configured here.
            var hash = await HashOfPiecesAsync(contents.Stores.Database, file, cancel).ConfigureAwait(false);
            if (hash is not null && known.Accepts(file, hash))
                intact[file.Id] = hash;
            else if (await inventory.FindAsync(file.Id).ConfigureAwait(false) != file)
                continue; // The file was deleted or moved.
            else if (!file.IsGivenUp)
                progress.Skip(
                    hash is null ? $"The database lacks a part of the file {file.Id}." : CopyFault.Damaged(file).Text
                );
        }

        return intact;
    }

    /// <summary>
    /// Writes the list after the database has been copied, leaving out files that have left the database in the
    /// meantime. Returns the list's SHA-256.
    /// </summary>
    public static async Task<string> WriteAsync(
        string folder,
        FileContents contents,
        Dictionary<string, string> found,
        CancellationToken cancel
    )
    {
        var path = Path.Combine(folder, Name);
        var lines = await new FileInventory(contents)
            .InsideDatabaseAsync()
            .Where(file => file.HasHash || found.ContainsKey(file.Id))
            .Select(file => $"{found.GetValueOrDefault(file.Id, Unchecked)}  {file.Id}")
            .ToListAsync(cancel)
            .ConfigureAwait(false);
        FaultPoints.Pass("create", path);
        await File.WriteAllLinesAsync(path, lines, cancel).ConfigureAwait(false);
        return Manifest.HashOf(path);
    }

    /// <summary>Hashes a file's pieces. Returns null if they are incomplete.</summary>
    private static async Task<string?> HashOfPiecesAsync(
        DatabaseFileStore store,
        StoredFile file,
        CancellationToken cancel
    )
    {
        if (await store.OpenAsync(file.Id, 0, file.Bytes, cancel).ConfigureAwait(false) is not { } pieces)
            return null;
        await using var content = new DownloadStream(pieces, file.Bytes, store.Name);
        try
        {
            return await BackupFiles.HashOfAsync(content, cancel).ConfigureAwait(false);
        }
        catch (DownloadException cause) when (cause.InnerException is null)
        {
            return null;
        }
    }
}
