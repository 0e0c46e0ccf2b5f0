using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// The sound files inside a backup's database: a line for each, with its SHA-256 and its id. A file that may or may not be sound
/// there, as one that came while the backup ran, has <see cref="Unchecked"/> in place of a hash.
/// </summary>
internal static class DatabaseFileList
{
    public const string Name = "in-database.txt";
    public const string Unchecked = "?";

    /// <summary>Null for a backup of 0.3.0 or older, and if the list has changed.</summary>
    public static IEnumerable<(string Id, string Sha256)>? LinesOf(Backup backup)
    {
        var path = Path.Combine(backup.Folder, Name);
        return File.Exists(path) && Manifest.HashOf(path) == backup.Manifest.DatabaseFilesSha256
            ? File.ReadLines(path).Select(line => line.Split("  ")).Select(fields => (fields[1], fields[0]))
            : null;
    }

    /// <summary>The lines of the sound files.</summary>
    public static IEnumerable<(string Id, string Sha256)>? Of(Backup backup) =>
        LinesOf(backup)?.Where(line => line.Sha256 != Unchecked);

    /// <summary>What is wrong with the list itself; null if nothing is.</summary>
    public static async Task<string?> DamageOfAsync(Backup backup, CancellationToken cancel) =>
        backup.Manifest.DatabaseFilesSha256 is { } hash
            ? await BackupFiles.DamageOfAsync(Path.Combine(backup.Folder, Name), hash, cancel).ConfigureAwait(false)
            : null;

    /// <summary>Reads them before the database is copied, and returns their hashes. The others are counted as skipped.</summary>
    /// <param name="contents">Of the database.</param>
    /// <param name="known">What the files should be.</param>
    /// <param name="tally">Gets the files that are not sound.</param>
    /// <param name="cancel">Ends it.</param>
    public static async Task<Dictionary<string, string>> FindAsync(
        FileContents contents,
        FileHashes known,
        FileTally tally,
        CancellationToken cancel
    )
    {
        var inventory = new FileInventory(contents);
        await foreach (var file in inventory.BrokenAsync().Where(file => !file.IsGivenUp).ConfigureAwait(false))
            tally.Skip($"The database lacks a part of the file {file.Id}.");
        await foreach (var file in inventory.WithoutContentAsync().Where(file => !file.IsGivenUp).ConfigureAwait(false))
            tally.Skip($"The file {file.Id} has no content in any store.");
        Dictionary<string, string> sound = [];
        await foreach (var file in inventory.InsideDatabaseAsync().ConfigureAwait(false))
        {
            // Not through the stores: a file that is moved meanwhile keeps its pieces for a while, and its new store may be unknown here.
            var hash = await HashOfPiecesAsync(contents.Stores.Database, file, cancel).ConfigureAwait(false);
            if (hash is not null && known.Accepts(file, hash))
                sound[file.Id] = hash;
            else if (await inventory.FindAsync(file.Id).ConfigureAwait(false) != file)
                continue; // It was deleted or moved.
            else if (!file.IsGivenUp)
                tally.Skip(hash is null ? $"The database lacks a part of the file {file.Id}." : file.Damaged);
        }

        return sound;
    }

    /// <summary>After the copy: lists those that have not left the database meanwhile. Returns the list's SHA-256.</summary>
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

    /// <summary>Null if they are not whole.</summary>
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
