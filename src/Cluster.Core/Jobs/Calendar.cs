using Microsoft.Extensions.Logging;
using Quartz;

namespace ActorCluster.Jobs;

/// <summary>Computes the times that a Quartz cron expression describes in a time zone.</summary>
internal sealed partial class Calendar(string cron, TimeZoneInfo zone)
{
    private readonly CronExpression _expression = new(cron, zone);

    /// <summary>
    /// Returns the end of an error message, with the expression and how to fix it, or null if the expression is valid
    /// and has a time after <paramref name="now"/>.
    /// </summary>
    public static string? Validate(string cron, DateTimeOffset now)
    {
        try
        {
            return new Calendar(cron, TimeZoneInfo.Utc).After(now) is null ? Describe("never occurs") : null;
        }
        catch (Exception cause) when (cause is FormatException or ArgumentException or OverflowException)
        {
            return Describe("cannot be read");
        }

        string Describe(string problem) =>
            $"'{cron}', which {problem}; give second, minute, hour, day, month and weekday, for example 0 0 3 * * ?";
    }

    /// <summary>Returns the first time after a moment, or null if there is none.</summary>
    public DateTimeOffset? After(DateTimeOffset moment) => _expression.GetNextValidTimeAfter(moment);

    /// <summary>
    /// Names the weekdays of the next year's times, if the expression gives weekdays by number, and otherwise returns
    /// null. Quartz counts from 1 for Sunday, unlike the cron of Unix.
    /// </summary>
    public string? DescribeNumberedDays(DateTimeOffset now)
    {
        if (
            cron.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is not [_, _, _, _, _, var weekday, ..]
            || !weekday.Split('#')[0].Any(char.IsDigit)
        )
            return null;
        var days = Enumerable.Range(0, 366).Select(day => After(now.AddDays(day))).OfType<DateTimeOffset>();
        return string.Join(", ", days.Select(due => TimeZoneInfo.ConvertTime(due, zone).DayOfWeek).Distinct().Order());
    }

    /// <summary>Logs the weekdays, if the expression gives them by number.</summary>
    /// <param name="log">The node's log.</param>
    /// <param name="key">The setting that has the expression.</param>
    /// <param name="now">The current time.</param>
    public void LogNumberedDays(ILogger log, string key, DateTimeOffset now)
    {
        if (DescribeNumberedDays(now) is { Length: > 0 } days)
            LogDays(log, key, cron, days);
    }

    [LoggerMessage(
        1704,
        LogLevel.Information,
        "{Key} is '{Cron}', which runs on {Days}. Weekday 1 is Sunday; names such as MON-FRI avoid the doubt.",
        EventName = "NumberedDays"
    )]
    private static partial void LogDays(ILogger log, string key, string cron, string days);

    public IEnumerable<DateTimeOffset> Between(DateTimeOffset after, DateTimeOffset upTo)
    {
        for (var due = After(after); due <= upTo; due = After(due.Value))
            yield return due.Value;
    }
}
