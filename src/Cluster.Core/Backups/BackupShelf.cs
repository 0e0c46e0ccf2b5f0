using System.Globalization;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>The folder in which backups lie, each called by its time. Whatever is called otherwise is not touched.</summary>
internal sealed class BackupShelf(string folder)
{
    private const string Time = "yyyy-MM-dd'T'HHmmss.fff'Z'";
    private const string Pruned = ".pruned";

    /// <summary>For an unfinished backup whose lock does not tell.</summary>
    private static readonly TimeSpan GivenUpAfter = TimeSpan.FromDays(1);

    private List<string> _undeleted = [];

    /// <summary>Those of all databases, the newest first.</summary>
    public IEnumerable<Backup> All =>
        Folders("").OrderByDescending(f => f.At).Select(f => Read(f.Path)).OfType<Backup>();

    /// <summary>Those of a database, the newest first. Those of its copies, which have the same id, are not among them.</summary>
    public IEnumerable<Backup> Of(string store, string origin) =>
        All.Where(b => b.Manifest.Store == store && (b.Manifest.Origin == origin || b.Manifest.Origin.Length == 0));

    /// <summary>
    /// Names each backup that is missing from <see cref="All"/>, as one that another user has made, and each remnant that
    /// <see cref="Begin"/> could not delete.
    /// </summary>
    public IEnumerable<string> Warnings =>
        Folders("").Select(found => FaultOf(found.Path)).OfType<string>().Concat(_undeleted);

    /// <summary>Whether it holds no backup of any database.</summary>
    public bool IsEmpty => !Folders("").Any();

    /// <summary>A note on the backups of this one's database that have another origin, and so are never pruned; null for none.</summary>
    public string? OfOtherOrigins(Backup made) =>
        All.Count(backup => backup.Manifest.Store == made.Manifest.Store)
            - Of(made.Manifest.Store, made.Manifest.Origin).Count()
            is > 0
                and var others
            ? $"not pruned: {others:N0} backups of a copy of this database, or from before it was restored, moved or upgraded"
            : null;

    /// <summary>The newest of the earlier backups of this one's database that has lost fewer events; null for none.</summary>
    public Backup? WithMoreEventsThan(Backup backup) =>
        backup.Manifest is { LostEvents: > 0 } lacking
            ? Of(lacking.Store, lacking.Origin)
                .FirstOrDefault(old =>
                    old.Manifest.MadeAt < lacking.MadeAt && old.Manifest.LostEvents < lacking.LostEvents
                )
            : null;

    /// <summary>Names each backup that was made by a clock that was far ahead.</summary>
    public IEnumerable<string> DatedAfter(DateTimeOffset now) =>
        Folders("")
            .Where(found => found.At - now > TimeSpan.FromDays(1))
            .Select(found =>
                $"The backup {found.Path} is dated in the future, so it is neither counted nor pruned. Check the clocks."
            );

    /// <summary>First deletes what killed runs have left, since the new backup may need that space.</summary>
    /// <exception cref="BackupException">The folder lies in a backup.</exception>
    public UnfinishedBackup Begin(DateTimeOffset now)
    {
        for (var above = new DirectoryInfo(folder); above is not null; above = above.Parent)
        {
            if (HasNameOfBackup(above.Name) && File.Exists(Path.Combine(above.FullName, Manifest.Name)))
                throw new BackupException(
                    $"{above.FullName} is itself a backup, and is pruned with all in it. Name the folder above it."
                );
        }

        var unfinished = Folders(UnfinishedBackup.Ending).ToLookup(found => Manifest.IsDenied(found.Path));
        var remnants = unfinished[false]
            .Where(found => UnfinishedBackup.IsAbandoned(found.Path) ?? now - found.At > GivenUpAfter);
        _undeleted =
        [
            .. unfinished[true]
                .Select(found =>
                    $"{found.Path} is another user's unfinished backup. Unless that still runs, delete it."
                ),
            .. remnants.Concat(Folders(Pruned)).Select(found => TryDelete(found.Path)).OfType<string>(),
        ];
        return new UnfinishedBackup(PathOf(now));
    }

    public string PathOf(DateTimeOffset time) =>
        Path.GetFullPath(Path.Combine(folder, time.UtcDateTime.ToString(Time, CultureInfo.InvariantCulture)));

    /// <summary>Deletes an unfinished backup. Returns why it is still there, or null: a remnant must not stop the next backup.</summary>
    public static string? TryDelete(string unfinished)
    {
        try
        {
            Disk.DeleteFolder(unfinished);
            return null;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return $"{unfinished} is no whole backup, and cannot be deleted: {cause.Message}";
        }
    }

    /// <summary>Half a backup must never have the name of a whole one.</summary>
    public static void Delete(Backup backup)
    {
        Disk.Rename(backup.Folder, backup.Folder + Pruned);
        Disk.DeleteFolder(backup.Folder + Pruned);
    }

    public static bool HasNameOfBackup(string path) => TimeOf(Path.GetFileName(path), "") is not null;

    /// <summary>Whether it is called as one that is being made or deleted.</summary>
    public static bool IsRemnant(string path) =>
        (TimeOf(Path.GetFileName(path), UnfinishedBackup.Ending) ?? TimeOf(Path.GetFileName(path), Pruned)) is not null;

    /// <exception cref="BackupException">Its manifest or a list of its files cannot be read.</exception>
    public static Backup Open(string path)
    {
        var backup = Backup.At(path);
        try
        {
            foreach (
                var list in ((string[])[BackupFiles.IndexName, DatabaseFileList.Name]).Select(name =>
                    Path.Combine(path, name)
                )
            )
            {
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

    /// <summary>Why a folder that has a backup's name and content cannot be read; null if it can.</summary>
    private static string? FaultOf(string path)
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

    private static Backup? Read(string path)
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

    private static DateTimeOffset? TimeOf(string name, string ending) =>
        DateTimeOffset.TryParseExact(
            name,
            $"{Time}'{ending}'",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var at
        )
            ? at
            : null;

    private IEnumerable<(string Path, DateTimeOffset At)> Folders(string ending)
    {
        foreach (var path in Directory.Exists(folder) ? Directory.GetDirectories(Path.GetFullPath(folder)) : [])
            if (TimeOf(Path.GetFileName(path), ending) is { } at)
                yield return (path, at);
    }
}
