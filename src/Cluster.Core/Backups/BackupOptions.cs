using Quartz;

namespace ActorCluster.Backups;

/// <summary>Backups that the cluster makes by itself, on the node that runs the controller <c>backup</c>.</summary>
public sealed class BackupOptions
{
    /// <summary>Where they go; empty, the default: this node makes none.</summary>
    public string Folder { get; set; } = "";

    /// <summary>When, as a cron expression of Quartz, which begins with the second, in the machine's time zone. Each night at three by default.</summary>
    public string Schedule { get; set; } = "0 0 3 * * ?";

    /// <summary>How many stay, 1 to 10,000.</summary>
    public int Keep { get; set; } = 7;

    /// <summary>The first time that is due after a moment; null for none.</summary>
    internal DateTimeOffset? DueAfter(DateTimeOffset moment) => new CronExpression(Schedule).GetNextValidTimeAfter(moment);

    internal IEnumerable<string> Faults(DateTimeOffset now)
    {
        if (Keep is < 1 or > 10_000) yield return $"Cluster:Backup:Keep is {Keep}; give 1 to 10,000.";
        if (Folder.Length > 0 && ScheduleFault(now) is { } fault)
            yield return $"Cluster:Backup:Schedule is '{Schedule}', {fault}; give second, minute, hour, day, month and weekday, for example 0 0 3 * * ?";
    }

    private string? ScheduleFault(DateTimeOffset now)
    {
        try { return DueAfter(now) is null ? "which never comes" : null; }
        catch (Exception unread) when (unread is FormatException or ArgumentException) { return "which cannot be read"; }
    }
}
