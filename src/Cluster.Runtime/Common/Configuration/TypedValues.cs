using System.ComponentModel;
using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorCluster.Common;

/// <summary>
/// Parses the values of settings leniently: it accepts <c>yes</c>, <c>90s</c> and <c>20,000</c>, for example.
/// </summary>
internal static partial class TypedValues
{
    /// <summary>Converts a text to the given type; null if it is not a valid value of that type.</summary>
    public static object? Read(Type type, string text)
    {
        if (type == typeof(string))
            return text;
        // Enums are matched by name only, because the type converter would also accept a number.
        if (type.IsEnum)
        {
            var name = Array.Find(Enum.GetNames(type), n =>
                n.Equals(string.Concat(text.Split('-', '_', ' ')), StringComparison.OrdinalIgnoreCase)
            );
            return name is null ? null : Enum.Parse(type, name);
        }

        if (type == typeof(bool))
            return ParseBoolean(text);
        if (type == typeof(TimeSpan) && ParseDuration(text) is { } duration)
            return duration;
        if (type == typeof(int) || type == typeof(long))
            text = RemoveDigitGrouping(text);
        try
        {
            return TypeDescriptor.GetConverter(type).ConvertFromInvariantString(text);
        }
        catch (Exception cause)
            when (cause is FormatException or OverflowException or ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Describes the valid values of a type, for an error message.</summary>
    public static string DescribeExpected(Type type) =>
        type == typeof(bool) ? "true or false"
        : type == typeof(TimeSpan) ? "a time such as 5s, 2 min, 48h, 365 days or 00:00:05"
        : type == typeof(int) || type == typeof(long) ? "a whole number"
        : type == typeof(double) ? "a number, for example 1.5"
        : type.IsEnum ? string.Join(" or ", Enum.GetNames(type))
        : "a text";

    public static bool? ParseBoolean(string text) =>
        text.ToLowerInvariant() switch
        {
            "true" or "yes" or "on" => true,
            "false" or "no" or "off" => false,
            _ => null,
        };

    /// <summary>
    /// Parses a duration with units, such as <c>90s</c>, <c>1.5 hours</c> or <c>1h 30m</c>; null for any other text.
    /// </summary>
    public static TimeSpan? ParseDuration(string text)
    {
        var parts = AmountWithUnit().Matches(text);
        if (parts.Count == 0 || parts.Sum(part => part.Length) != text.Length)
            return null;
        var seconds = 0.0;
        foreach (Match part in parts)
        {
            if (
                SecondsOf(part.Groups[2].Value.ToLowerInvariant()) is not { } unit
                || !double.TryParse(
                    RemoveDigitGrouping(part.Groups[1].Value),
                    NumberStyles.AllowDecimalPoint,
                    CultureInfo.InvariantCulture,
                    out var amount
                )
            )
                return null;
            seconds += amount * unit;
        }

        return seconds < TimeSpan.MaxValue.TotalSeconds / 2
            ? TimeSpan.FromMilliseconds(Math.Round(seconds * 1_000))
            : null;
    }

    /// <summary>
    /// Describes how .NET has read a duration without a unit, if users usually mean something else: <c>30</c> is 30
    /// days, for example. Returns null if the text is unambiguous.
    /// </summary>
    public static string? DescribeSurprisingDuration(string text, TimeSpan read) =>
        read == TimeSpan.Zero || ParseDuration(text) is not null
            ? null
            : text.Split(':') switch
            {
                [_] when !text.Contains('.', StringComparison.Ordinal) => $"{read.Days} days",
                [var hours, _] when !hours.Contains('.', StringComparison.Ordinal) =>
                    $"{read.Hours} hours and {read.Minutes} minutes",
                [var first, _, _] when int.TryParse(first, out var days) && days >= 24 => $"{days} days",
                _ => null,
            };

    /// <summary>Removes the thousands separators from a number such as <c>20,000</c>.</summary>
    public static string RemoveDigitGrouping(string text) =>
        GroupedDigits().IsMatch(text) ? string.Concat(text.Where(char.IsAsciiDigit)) : text;

    private static double? SecondsOf(string unit) =>
        unit switch
        {
            "ms" or "msec" or "millisecond" or "milliseconds" => 0.001,
            "s" or "sec" or "secs" or "second" or "seconds" => 1,
            "m" or "min" or "mins" or "minute" or "minutes" => 60,
            "h" or "hr" or "hrs" or "hour" or "hours" => 3_600,
            "d" or "day" or "days" => 86_400,
            "w" or "week" or "weeks" => 7 * 86_400,
            "y" or "year" or "years" => 365 * 86_400,
            _ => null,
        };

    [GeneratedRegex(@"([0-9][0-9.,_]*)\s*([A-Za-z]+)\s*")]
    private static partial Regex AmountWithUnit();

    [GeneratedRegex(@"^[1-9][0-9]{0,2}([,_'\s][0-9]{3})+$")]
    private static partial Regex GroupedDigits();
}
