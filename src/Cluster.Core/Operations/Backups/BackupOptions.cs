using ActorCluster.Jobs;

namespace ActorCluster.Backups;

/// <summary>Configures the scheduled backups, which the node that runs the controller <c>backup</c> makes.</summary>
public sealed class BackupOptions
{
    /// <summary>
    /// The folder for scheduled backups. One of the nodes that have a folder makes them, so give them all the same
    /// shared folder, on another disk than the database's.
    /// </summary>
    /// <value>None, so this node makes no backups</value>
    public string Folder { get; set; } = "";

    /// <summary>
    /// When backups are made, as a Quartz cron expression (second, minute, hour, day, month, weekday) in the machine's
    /// time zone.
    /// </summary>
    /// <value><c>0 0 3 * * ?</c> (daily at 03:00)</value>
    public string Schedule { get; set; } = "0 0 3 * * ?";

    /// <summary>
    /// How many backups of this database are kept in the folder, including manual ones, from 1 to 10,000.
    /// </summary>
    public int Keep { get; set; } = 7;

    /// <summary>
    /// Whether each backup includes the uploaded files that are outside the database. Turn it off if their file store
    /// has its own backup.
    /// </summary>
    /// <remarks>
    /// While it is on, a backup without files does not postpone the next scheduled one, although the metric
    /// <c>backup.age</c> counts it. After it is turned off, the last backup with files is kept until you delete it, and
    /// the node warns of it.
    /// </remarks>
    public bool Files { get; set; } = true;

    /// <summary>
    /// Nodes warn if the last backup is older than this. Set it on all nodes if the tool makes your backups, such as to
    /// <c>26h</c> for daily ones. With 0, nodes do not warn that backups have stopped, or that none was made.
    /// </summary>
    /// <value>None, so nodes warn if scheduled backups stop, or if no backup was ever made</value>
    public TimeSpan? MaxAge { get; set; }

    /// <summary>Returns the first scheduled time after a moment, or null if there is none.</summary>
    internal DateTimeOffset? DueAfter(DateTimeOffset moment) =>
        new Calendar(Schedule, TimeZoneInfo.Local).After(moment);

    internal IEnumerable<string> Validate(DateTimeOffset now)
    {
        if (Keep is < 1 or > 10_000)
            yield return $"Cluster:Backup:Keep is {Keep}; give 1 to 10,000.";
        if (MaxAge < TimeSpan.Zero)
            yield return $"Cluster:Backup:MaxAge is {MaxAge}; give a duration such as 26h, or 0.";
        if (Folder.Length > 0 && Calendar.Validate(Schedule, now) is { } error)
            yield return $"Cluster:Backup:Schedule is {error}";
    }
}
