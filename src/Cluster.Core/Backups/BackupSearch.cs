namespace ActorCluster.Backups;

/// <summary>Finds backups to read. Unlike <see cref="BackupShelf"/>, which prunes, it also takes renamed and nested ones.</summary>
internal sealed class BackupSearch
{
    private const int DepthMax = 3;

    private readonly List<Backup> _found = [];

    public BackupSearch(string folder)
    {
        if (Directory.Exists(folder))
            Search(Path.GetFullPath(folder), depth: 1);
    }

    /// <summary>The newest first.</summary>
    public List<Backup> Found => [.. _found.OrderByDescending(backup => backup.Manifest.MadeAt)];

    /// <summary>Names what may be or hold a backup, and is not searched.</summary>
    public List<string> Skipped { get; } = [];

    private void Search(string folder, int depth)
    {
        foreach (var path in Directory.GetFileSystemEntries(folder).Where(path => !BackupShelf.IsRemnant(path)))
        {
            try
            {
                if (BackupShelf.HasNameOfBackup(path) || File.Exists(Path.Combine(path, Manifest.Name)))
                    _found.Add(BackupShelf.Open(path));
                else if (Directory.Exists(path) && depth < DepthMax)
                    Search(path, depth + 1);
                else if (Directory.Exists(path))
                    Skipped.Add($"{path} is not searched, since it lies too deep.");
            }
            catch (Exception cause) when (cause is BackupException or IOException or UnauthorizedAccessException)
            {
                Skipped.Add($"{path} is not searched. {cause.Message}");
            }
        }
    }
}
