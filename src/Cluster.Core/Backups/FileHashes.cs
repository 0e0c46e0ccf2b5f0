namespace ActorCluster.Backups;

/// <summary>
/// What each file should be, by the backups that have it. An upload never changes, so where they disagree, the oldest one counts.
/// </summary>
internal sealed class FileHashes(IEnumerable<Backup> backups)
{
    private readonly Dictionary<string, string> _expected =
        backups.OrderBy(backup => backup.Manifest.MadeAt).SelectMany(In).DistinctBy(entry => entry.Id).ToDictionary();

    public static FileHashes None { get; } = new([]);

    /// <summary>The files of a backup, inside and outside its database. A list that has changed proves nothing, and is left out.</summary>
    public static IEnumerable<(string Id, string Sha256)> In(Backup backup) =>
        new BackupFiles(backup.Folder).EntriesIfSound(backup.Manifest.Files).Concat(DatabaseFileList.Of(backup) ?? []);

    public bool Has(string id) => _expected.ContainsKey(id);

    /// <summary>True also for a file that no backup has.</summary>
    public bool Accepts(string id, string sha256) => _expected.GetValueOrDefault(id, sha256) == sha256;
}
