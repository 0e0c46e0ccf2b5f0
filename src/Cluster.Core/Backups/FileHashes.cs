using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// What each file should be. For one that was stored without a hash, the backups tell. An upload never changes, so where they
/// disagree, the oldest one counts.
/// </summary>
internal sealed class FileHashes(IEnumerable<Backup> backups)
{
    private readonly Lazy<Dictionary<string, string>> _ofBackups = new(() =>
        backups.OrderBy(backup => backup.Manifest.MadeAt).SelectMany(In).DistinctBy(entry => entry.Id).ToDictionary()
    );

    public static FileHashes None { get; } = new([]);

    /// <summary>The files of a backup, inside and outside its database. A list that has changed proves nothing, and is left out.</summary>
    public static IEnumerable<(string Id, string Sha256)> In(Backup backup) =>
        new BackupFiles(backup.Folder).EntriesIfSound(backup.Manifest.Files).Concat(DatabaseFileList.Of(backup) ?? []);

    /// <summary>Null if nothing tells.</summary>
    public string? Of(StoredFile file) => file.HasHash ? file.Sha256 : _ofBackups.Value.GetValueOrDefault(file.Id);

    /// <summary>True also if nothing tells.</summary>
    public bool Accepts(StoredFile file, string sha256) => (Of(file) ?? sha256) == sha256;
}
