using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorCluster.Common;

/// <summary>
/// Parses and formats sizes such as <c>25 MB</c>. Each unit is 1,024 times the previous one, whether it is written as
/// MB or MiB.
/// </summary>
internal static partial class ByteSize
{
    private const string Prefixes = "KMGT";

    /// <summary>
    /// Returns the bytes of a size such as <c>25 MB</c>, <c>1.5g</c>, <c>1,5 GiB</c> or <c>20,000</c>; null for any
    /// other text.
    /// </summary>
    public static long? Parse(string text)
    {
        if (Size().Match(text.Trim()) is not { Success: true } match)
            return null;
        var number = TypedValues.RemoveDigitGrouping(match.Groups[1].Value.Trim()).Replace(',', '.');
        if (!double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var amount))
            return null;
        var power = match.Groups[2].Success
            ? Prefixes.IndexOf(char.ToUpperInvariant(match.Groups[2].Value[0]), StringComparison.Ordinal) + 1
            : 0;
        var bytes = amount * Math.Pow(1_024, power);
        return bytes < long.MaxValue / 2 ? (long)bytes : null;
    }

    public static string Describe(long bytes)
    {
        var power = bytes < 1_024 ? 0 : Math.Min(Prefixes.Length, (int)long.Log2(bytes) / 10);
        var unit = power == 0 ? "bytes" : $"{Prefixes[power - 1]}B";
        return string.Create(CultureInfo.InvariantCulture, $"{bytes / Math.Pow(1_024, power):0.#} {unit}");
    }

    [GeneratedRegex(
        @"^([0-9][0-9.,_'\s]*)(?:([kmgt])i?)?(?:b|bytes?|o)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Size();
}
