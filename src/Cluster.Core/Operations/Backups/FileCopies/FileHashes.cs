using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// Provides the expected hash of each file. For a file that was stored without a hash, it is the hash that a backup
/// recorded. If backups disagree, the oldest one is trusted: an uploaded file never changes, so a later difference is
/// damage.
/// </summary>
internal sealed class FileHashes(IEnumerable<Backup> backups)
{
    private readonly Lazy<Dictionary<string, string>> _hashesFromBackups = new(() =>
        backups
            .OrderBy(backup => backup.Manifest.MadeAt)
            .SelectMany(ReadFrom)
            .DistinctBy(entry => entry.Id)
            .ToDictionary()
    );

    public static FileHashes None { get; } = new([]);

    /// <summary>
    /// Returns the hashes of a backup's files, inside and outside its database. A list of files that no longer matches
    /// its own hash in the manifest is ignored.
    /// </summary>
    public static IEnumerable<(string Id, string Sha256)> ReadFrom(Backup backup) =>
        new BackupFiles(backup.Folder)
            .EntriesIfIntact(backup.Manifest.Files)
            .Concat(DatabaseFileList.ReadVerified(backup) ?? []);

    /// <summary>Returns the expected hash of a file, or null if it is unknown.</summary>
    public string? ExpectedHash(StoredFile file) =>
        file.HasHash ? file.Sha256 : _hashesFromBackups.Value.GetValueOrDefault(file.Id);

    /// <summary>Returns true if a hash is the expected one, or if the expected one is unknown.</summary>
    public bool Accepts(StoredFile file, string sha256) => (ExpectedHash(file) ?? sha256) == sha256;
}
