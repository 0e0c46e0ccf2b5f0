using ActorCluster.Backups;

namespace ActorCluster.Cli.Restoring;

/// <summary>
/// Chooses the backup for <c>restore --newest</c> by the times in the manifests, because operators rename the backups
/// that they want to keep. A wrong choice would lose data unnoticed, so any doubt is an error.
/// </summary>
internal static class NewestBackup
{
    private const string Advice = "To choose a backup yourself, specify its folder, without --newest.";

    /// <summary>How far ahead the clock of the machine that made a backup may be.</summary>
    private static readonly TimeSpan s_clockSkewMax = TimeSpan.FromMinutes(5);

    /// <exception cref="BackupException">There is no backup, or it is not certain which one is wanted.</exception>
    public static Backup Find(string folder, DateTimeOffset now)
    {
        var paths = Directory.Exists(folder) ? Directory.GetDirectories(Path.GetFullPath(folder)) : [];
        var backups = paths.Where(MayBeBackup).Select(Open).OrderByDescending(found => found.Manifest.MadeAt).ToList();
        if (backups is not [var newest, ..])
            throw new BackupException($"{folder} contains no backups, or this user cannot access it. {Advice}");
        if (backups.Find(found => found.Manifest.Store != newest.Manifest.Store) is { } other)
            throw new BackupException(
                $"{newest.Folder} and the older {other.Folder} are backups of different databases. {Advice}"
            );
        if (newest.Manifest.MadeAt - now > s_clockSkewMax)
            throw new BackupException($"{newest.Folder} is dated in the future. Check the clocks. {Advice}");
        return newest;
    }

    /// <summary>The root of a disk has the folder <c>lost+found</c>, which only the superuser can read.</summary>
    private static bool MayBeBackup(string path) =>
        !BackupDirectory.HasTemporaryName(path)
        && Path.GetFileName(path) != "lost+found"
        && (
            BackupDirectory.HasNameOfBackup(path)
            || Manifest.IsDenied(path)
            || File.Exists(Path.Combine(path, Manifest.Name))
        );

    private static Backup Open(string path)
    {
        try
        {
            return Backup.Open(path);
        }
        catch (BackupException cause)
        {
            throw new BackupException($"A backup that may be the newest cannot be read. {cause.Message} {Advice}");
        }
    }
}
