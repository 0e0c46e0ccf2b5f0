using Quartz;

namespace ActorCluster.Jobs;

/// <summary>Computes the times that a Quartz cron expression describes in a time zone.</summary>
internal sealed class Calendar(string cron, TimeZoneInfo zone)
{
    private readonly CronExpression _expression = new(cron, zone);

    /// <summary>
    /// Returns the end of an error message, with the expression and how to fix it, or null if the expression is valid
    /// and has a time after <paramref name="now"/>.
    /// </summary>
    public static string? Validate(string cron, DateTimeOffset now)
    {
        // Quartz counts from 1 for Sunday, and the cron of Unix from 1 for Monday.
        if (
            cron.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is [_, _, _, _, _, var weekday, ..]
            && weekday.Split('#')[0].Any(char.IsDigit)
        )
            return $"'{cron}', whose weekday 1 would be Sunday; give weekdays by name, such as MON-FRI or FRI#3";
        try
        {
            return new Calendar(cron, TimeZoneInfo.Utc).After(now) is null ? Describe("never occurs") : null;
        }
        catch (Exception cause) when (cause is FormatException or ArgumentException or OverflowException)
        {
            return Describe($"cannot be read ({cause.Message.TrimEnd('.')})");
        }

        string Describe(string problem) =>
            $"'{cron}', which {problem}; give second, minute, hour, day, month and weekday, for example 0 0 3 * * ?";
    }

    /// <summary>Returns the first time after a moment, or null if there is none.</summary>
    public DateTimeOffset? After(DateTimeOffset moment) => _expression.GetNextValidTimeAfter(moment);

    public IEnumerable<DateTimeOffset> Between(DateTimeOffset after, DateTimeOffset upTo)
    {
        for (var due = After(after); due <= upTo; due = After(due.Value))
            yield return due.Value;
    }
}
