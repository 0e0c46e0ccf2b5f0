using Quartz;

namespace ActorCluster.Jobs;

/// <summary>The times of a cron expression.</summary>
internal sealed class Calendar(string cron, TimeZoneInfo zone)
{
    private readonly CronExpression _times = new(cron, zone);

    /// <summary>The value and its mend; null where it is good.</summary>
    public static string? Fault(string cron, DateTimeOffset now)
    {
        try
        {
            return new Calendar(cron, TimeZoneInfo.Utc).After(now) is null ? Said("never comes") : null;
        }
        catch (Exception unread) when (unread is FormatException or ArgumentException or OverflowException)
        {
            return Said("cannot be read");
        }

        string Said(string fault) =>
            $"'{cron}', which {fault}; give second, minute, hour, day, month and weekday, for example 0 0 3 * * ?";
    }

    /// <summary>The first after a moment; null for none.</summary>
    public DateTimeOffset? After(DateTimeOffset moment) => _times.GetNextValidTimeAfter(moment);

    public IEnumerable<DateTimeOffset> Between(DateTimeOffset after, DateTimeOffset upTo)
    {
        for (var due = After(after); due <= upTo; due = After(due.Value))
            yield return due.Value;
    }
}
