using ActorCluster.Jobs;

namespace ActorCluster.Backups;

/// <summary>Configures the scheduled backups, which the node that runs the controller <c>backup</c> makes.</summary>
public sealed class BackupOptions
{
    /// <summary>The folder for backups. If it is empty, which is the default, this node makes no backups.</summary>
    public string Folder { get; set; } = "";

    /// <summary>
    /// The schedule as a Quartz cron expression, whose first field is the second, in the machine's time zone. The
    /// default is every night at 03:00.
    /// </summary>
    public string Schedule { get; set; } = "0 0 3 * * ?";

    /// <summary>The number of backups to keep, 1 to 10,000.</summary>
    public int Keep { get; set; } = 7;

    /// <summary>
    /// Whether each backup includes the files that are outside the database. Turn it off if their file store has its
    /// own backup.
    /// </summary>
    public bool Files { get; set; } = true;

    /// <summary>Returns the first scheduled time after a moment, or null if there is none.</summary>
    internal DateTimeOffset? DueAfter(DateTimeOffset moment) =>
        new Calendar(Schedule, TimeZoneInfo.Local).After(moment);

    internal IEnumerable<string> Validate(DateTimeOffset now)
    {
        if (Keep is < 1 or > 10_000)
            yield return $"Cluster:Backup:Keep is {Keep}; give 1 to 10,000.";
        if (Folder.Length > 0 && Calendar.Validate(Schedule, now) is { } error)
            yield return $"Cluster:Backup:Schedule is {error}";
    }
}
