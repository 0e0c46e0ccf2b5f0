using System.Globalization;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>
/// The directory that holds the backups, each in a folder that is named after its time. Entries with other names are
/// ignored.
/// </summary>
internal sealed class BackupDirectory(string folder)
{
    private const string TimeFormat = "yyyy-MM-dd'T'HHmmss.fff'Z'";
    private const string PrunedSuffix = ".pruned";

    /// <summary>The age at which an unfinished backup counts as abandoned if its lock file cannot be checked.</summary>
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(1);

    private List<string> _leftoverWarnings = [];

    /// <summary>The readable backups of all databases, the newest first.</summary>
    public IEnumerable<Backup> All =>
        Folders("").OrderByDescending(f => f.At).Select(f => TryOpen(f.Path)).OfType<Backup>();

    /// <summary>
    /// Returns the backups of one database, the newest first. Backups of its copies, which have the same id but another
    /// <see cref="BackupOrigin"/>, are excluded. Backups that record no origin are included.
    /// </summary>
    public IEnumerable<Backup> ListForDatabase(string databaseId, string origin) =>
        All.Where(b =>
            b.Manifest.Store == databaseId && (b.Manifest.Origin == origin || b.Manifest.Origin.Length == 0)
        );

    /// <summary>
    /// A warning for each backup that <see cref="All"/> cannot read, for example because another user made it, and for
    /// each unfinished or partly deleted backup that <see cref="Begin"/> could not delete.
    /// </summary>
    public IEnumerable<string> Warnings =>
        Folders("").Select(found => WarningFor(found.Path)).OfType<string>().Concat(_leftoverWarnings);

    /// <summary>Whether the directory holds no backup of any database.</summary>
    public bool IsEmpty => !Folders("").Any();

    /// <summary>
    /// Returns a note about the backups that have the same database id as this one but another origin, and are
    /// therefore never pruned. Returns null if there are none.
    /// </summary>
    public string? OtherOriginsNote(Backup made)
    {
        var withSameId = All.Count(backup => backup.Manifest.Store == made.Manifest.Store);
        var others = withSameId - ListForDatabase(made.Manifest.Store, made.Manifest.Origin).Count();
        return others > 0
            ? $"not pruned: {others:N0} backups of a copy of this database, "
                + "or from before it was restored, moved or upgraded"
            : null;
    }

    /// <summary>Returns the newest earlier backup of the same database that has lost fewer events, or null.</summary>
    public Backup? WithMoreEventsThan(Backup backup) =>
        backup.Manifest is { LostEvents: > 0 } lacking
            ? ListForDatabase(lacking.Store, lacking.Origin)
                .FirstOrDefault(old =>
                    old.Manifest.MadeAt < lacking.MadeAt && old.Manifest.LostEvents < lacking.LostEvents
                )
            : null;

    /// <summary>Returns a warning for each backup that is dated more than a day in the future.</summary>
    public IEnumerable<string> FutureDateWarnings(DateTimeOffset now) =>
        Folders("")
            .Where(found => found.At - now > TimeSpan.FromDays(1))
            .Select(found =>
                $"The backup {found.Path} is dated in the future, so it is neither counted nor pruned. "
                + "Check the clocks."
            );

    /// <summary>
    /// Creates the folder for a new backup. It first deletes the abandoned and the partly deleted backups that killed
    /// runs have left, because the new backup may need their space.
    /// </summary>
    /// <exception cref="BackupException">The directory is itself inside a backup.</exception>
    public UnfinishedBackup Begin(DateTimeOffset now)
    {
        for (var ancestor = new DirectoryInfo(folder); ancestor is not null; ancestor = ancestor.Parent)
        {
            if (HasNameOfBackup(ancestor.Name) && File.Exists(Path.Combine(ancestor.FullName, Manifest.Name)))
                throw new BackupException(
                    $"{ancestor.FullName} is itself a backup, and is pruned with all its contents. "
                        + "Specify its parent folder instead."
                );
        }

        var unfinishedByIsDenied = Folders(UnfinishedBackup.Suffix).ToLookup(found => Manifest.IsDenied(found.Path));
        var accessible = unfinishedByIsDenied[false];
        var denied = unfinishedByIsDenied[true];
        var abandoned = accessible.Where(found =>
            UnfinishedBackup.IsAbandoned(found.Path) ?? now - found.At > AbandonedAfter
        );
        _leftoverWarnings =
        [
            .. denied.Select(found =>
                $"{found.Path} is another user's unfinished backup. Delete it unless that backup is still running."
            ),
            .. abandoned.Concat(Folders(PrunedSuffix)).Select(found => TryDelete(found.Path)).OfType<string>(),
        ];
        while (Path.Exists(PathOf(now) + UnfinishedBackup.Suffix))
            now = now.AddMilliseconds(1); // Another backup began in the same millisecond.
        return new UnfinishedBackup(PathOf(now));
    }

    public string PathOf(DateTimeOffset time) =>
        Path.GetFullPath(Path.Combine(folder, time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)));

    /// <summary>
    /// Deletes an unfinished or partly deleted backup. Returns the reason for a failure, or null. It does not throw,
    /// because a folder that cannot be deleted must not stop the next backup.
    /// </summary>
    public static string? TryDelete(string unfinished)
    {
        try
        {
            Disk.DeleteFolder(unfinished);
            return null;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return $"{unfinished} is not a complete backup (it is unfinished or partly deleted), "
                + $"and cannot be deleted: {cause.Message}";
        }
    }

    /// <summary>
    /// Deletes a backup. It renames the folder first, so that a partly deleted backup never has the name of a complete
    /// one.
    /// </summary>
    public static void Delete(Backup backup)
    {
        Disk.Rename(backup.Folder, backup.Folder + PrunedSuffix);
        Disk.DeleteFolder(backup.Folder + PrunedSuffix);
    }

    public static bool HasNameOfBackup(string path) => ParseTime(Path.GetFileName(path), "") is not null;

    /// <summary>Returns whether a path has the name of a backup that is being made or deleted.</summary>
    public static bool HasTemporaryName(string path) =>
        (ParseTime(Path.GetFileName(path), UnfinishedBackup.Suffix) ?? ParseTime(Path.GetFileName(path), PrunedSuffix))
            is not null;

    /// <summary>Opens a backup, and checks that its lists of files are readable.</summary>
    /// <exception cref="BackupException">The manifest or a list of files cannot be read.</exception>
    public static Backup Open(string path)
    {
        var backup = Backup.Open(path);
        try
        {
            foreach (var name in (string[])[BackupFiles.IndexName, DatabaseFileList.Name])
            {
                var list = Path.Combine(path, name);
                if (File.Exists(list))
                    File.OpenHandle(list).Dispose();
            }

            return backup;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(cause.Message);
        }
    }

    /// <summary>Returns why a backup cannot be read, or null if it can be read or the folder has no manifest.</summary>
    private static string? WarningFor(string path)
    {
        try
        {
            Open(path);
            return null;
        }
        catch (BackupException cause)
        {
            return Manifest.IsDenied(path) || File.Exists(Path.Combine(path, Manifest.Name))
                ? $"A backup is neither used nor pruned. {cause.Message}"
                : null;
        }
    }

    private static Backup? TryOpen(string path)
    {
        try
        {
            return Open(path);
        }
        catch (BackupException)
        {
            return null;
        }
    }

    private static DateTimeOffset? ParseTime(string name, string suffix) =>
        DateTimeOffset.TryParseExact(
            name,
            $"{TimeFormat}'{suffix}'",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var at
        )
            ? at
            : null;

    /// <summary>
    /// Lists the folders whose name is a time followed by the suffix. An empty suffix lists the finished backups.
    /// </summary>
    private IEnumerable<(string Path, DateTimeOffset At)> Folders(string suffix)
    {
        foreach (var path in Directory.Exists(folder) ? Directory.GetDirectories(Path.GetFullPath(folder)) : [])
            if (ParseTime(Path.GetFileName(path), suffix) is { } at)
                yield return (path, at);
    }
}
