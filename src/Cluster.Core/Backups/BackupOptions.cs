using ActorCluster.Jobs;

namespace ActorCluster.Backups;

/// <summary>Backups that the cluster makes by itself, on the node that runs the controller <c>backup</c>.</summary>
public sealed class BackupOptions
{
    /// <summary>The folder for backups. If it is empty, the default, this node makes none.</summary>
    public string Folder { get; set; } = "";

    /// <summary>
    /// When, as a cron expression of Quartz, which begins with the second, in the machine's time zone. Each night at three by
    /// default.
    /// </summary>
    public string Schedule { get; set; } = "0 0 3 * * ?";

    /// <summary>The number of backups to keep, 1 to 10,000.</summary>
    public int Keep { get; set; } = 7;

    /// <summary>
    /// Whether each backup has a copy of the files that are outside the database. Turn it off if their store has its own backup.
    /// </summary>
    public bool Files { get; set; } = true;

    /// <summary>The first time that is due after a moment; null for none.</summary>
    internal DateTimeOffset? DueAfter(DateTimeOffset moment) =>
        new Calendar(Schedule, TimeZoneInfo.Local).After(moment);

    internal IEnumerable<string> Faults(DateTimeOffset now)
    {
        if (Keep is < 1 or > 10_000)
            yield return $"Cluster:Backup:Keep is {Keep}; give 1 to 10,000.";
        if (Folder.Length > 0 && Calendar.Fault(Schedule, now) is { } fault)
            yield return $"Cluster:Backup:Schedule is {fault}";
    }
}
