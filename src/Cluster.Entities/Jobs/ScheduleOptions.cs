using ActorCluster.Common;
using ActorCluster.Persistence;

namespace ActorCluster.Jobs;

/// <summary>
/// A job that is queued once for each scheduled time. Configure it on every node that may run the controller.
/// </summary>
public sealed class ScheduleOptions
{
    /// <summary>
    /// The kind of job to queue. A node that has not registered it with <c>WithJob</c> does not start.
    /// </summary>
    /// <value>None; required</value>
    public string Job { get; set; } = "";

    /// <summary>
    /// The schedule as a Quartz cron expression, whose first field is the second, such as <c>0 0 3 * * ?</c>.
    /// </summary>
    /// <value>None; required</value>
    public string Cron { get; set; } = "";

    /// <summary>
    /// The time zone by its IANA or Windows name, such as <c>Asia/Tokyo</c> or <c>Tokyo Standard Time</c>. Both work on
    /// every system. The rules come from the machine, so Linux needs the package <c>tzdata</c>.
    /// </summary>
    public string Zone { get; set; } = "UTC";

    /// <summary>Whether the schedule is active. Times that pass while it is paused are not caught up.</summary>
    public bool Enabled { get; set; } = true;

    /// <summary>The input of each job, at most 65,536 UTF-16 code units.</summary>
    public string Input { get; set; } = "";

    /// <summary>
    /// How far back the times that were missed while no controller ran are caught up, 1 minute to 366 days. Earlier
    /// times get no job, and a notification reports them.
    /// </summary>
    public TimeSpan CatchUp { get; set; } = TimeSpan.FromDays(1);

    internal IEnumerable<string> Validate(string name)
    {
        var key = $"Cluster:Schedules:{name}";
        if (!PlainName.IsValid(name))
            yield return $"{key} has an invalid name; {PlainName.FixHint}.";

        // Look for a scheduled time after 1970 instead of after now, because a schedule whose last time has passed must
        // not keep the node from starting.
        if (Calendar.Validate(Cron, DateTimeOffset.UnixEpoch) is { } cronError)
            yield return $"{key}:Cron is {cronError}";
        if (ZoneNames.Find(Zone) is null)
            yield return $"{key}:Zone is {ZoneNames.DescribeNotFound(Zone)}";
        if (StoredText.Validate(Input) is { } inputError)
            yield return $"{key}:Input {inputError}";
        if (CatchUp < TimeSpan.FromMinutes(1) || CatchUp > TimeSpan.FromDays(366))
            yield return $"{key}:CatchUp is {CatchUp}; give 00:01:00 to 366.00:00:00.";
    }
}
