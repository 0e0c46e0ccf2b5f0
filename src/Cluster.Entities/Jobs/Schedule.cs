using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Jobs;

/// <summary>A validated entry of <c>Cluster:Schedules</c>.</summary>
internal sealed record Schedule(string Name, ScheduleOptions Settings, Calendar Calendar)
{
    /// <summary>
    /// The columns <c>name</c> and <c>calendar</c> of the schedule's row. <c>calendar</c> changes when the cron
    /// expression or the time zone is edited, and when the schedule is paused or resumed. The schedule then starts
    /// again at the current time.
    /// </summary>
    public (string Name, string Calendar) Key => (Name, Settings.Enabled ? $"{Settings.Cron} {Settings.Zone}" : "");

    public static List<Schedule> AllOf(IReadOnlyDictionary<string, ScheduleOptions> schedules) =>
        [
            .. schedules.Select(named => new Schedule(
                named.Key.ToLowerInvariant(),
                named.Value,
                new(named.Value.Cron, ZoneNames.Find(named.Value.Zone)!)
            )),
        ];

    /// <summary>Returns when a job's schedule queues its next one; null if no schedule has queued it.</summary>
    public static DateTimeOffset? NextRunAfter(IEnumerable<Schedule> schedules, JobRun run) =>
        schedules.FirstOrDefault(schedule => schedule.IdAt(run.DueAt) == run.Id)?.Calendar.After(run.DueAt);

    /// <summary>
    /// Derives a job's id from its schedule and time. After a restore, the jobs that the backup lacks are therefore
    /// queued again with the same ids.
    /// </summary>
    public Guid IdAt(DateTimeOffset due) =>
        new(SHA256.HashData(Encoding.UTF8.GetBytes($"{Name}\n{due.ToUnixTimeSeconds()}")).AsSpan(0, 16));
}
