using ActorCluster.Backups;

namespace ActorCluster.Cli.Restoring;

/// <summary>
/// Finds the backups in a folder in order to read them. It also finds renamed and nested backups, which
/// <see cref="BackupDirectory"/> ignores so that they are never pruned.
/// </summary>
internal sealed class BackupSearch
{
    private const int MaxDepth = 3;

    private readonly List<Backup> _found = [];

    public BackupSearch(string folder)
    {
        if (Directory.Exists(folder))
            Search(Path.GetFullPath(folder), depth: 1);
    }

    /// <summary>The backups that were found, the newest first.</summary>
    public List<Backup> Found => [.. _found.OrderByDescending(backup => backup.Manifest.MadeAt)];

    /// <summary>A message for each path that may be or contain a backup, but was not searched.</summary>
    public List<string> Skipped { get; } = [];

    private void Search(string folder, int depth)
    {
        foreach (
            var path in Directory.GetFileSystemEntries(folder).Where(path => !BackupDirectory.HasTemporaryName(path))
        )
        {
            try
            {
                if (BackupDirectory.HasNameOfBackup(path) || File.Exists(Path.Combine(path, Manifest.Name)))
                    _found.Add(BackupDirectory.Open(path));
                else if (Directory.Exists(path) && depth < MaxDepth)
                    Search(path, depth + 1);
                else if (Directory.Exists(path))
                    Skipped.Add($"{path} was not searched, because it is nested too deeply.");
            }
            catch (Exception cause) when (cause is BackupException or IOException or UnauthorizedAccessException)
            {
                Skipped.Add($"{path} was not searched. {cause.Message}");
            }
        }
    }
}
