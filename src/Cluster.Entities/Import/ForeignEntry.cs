using System.Globalization;
using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Import;

/// <summary>An entry of another product's configuration file.</summary>
/// <param name="Name">The entry's name as it is written.</param>
/// <param name="Values">The entry's single value, or the arguments of a call.</param>
/// <param name="Place">The file, line and column of the entry.</param>
internal sealed record ForeignEntry(string Name, IReadOnlyList<string> Values, string Place)
{
    /// <summary>The name that the file gives to each value, or an empty string for a value without a name.</summary>
    public IReadOnlyList<string> Labels { get; init; } = [];

    /// <summary>Whether the entry configures a nested object instead of the file's root object.</summary>
    public bool IsNested { get; init; }

    public string Value => string.Join(", ", Values);

    /// <summary>The name in lower case, without the prefix "set" of a setter.</summary>
    public string NormalizedName =>
        Name.ToLowerInvariant() is var word && word.StartsWith("set", StringComparison.Ordinal) ? word[3..] : word;

    /// <summary>The value as a boolean. It throws if the value is not one.</summary>
    public bool Flag =>
        ToHalfWidth(Value).ToLowerInvariant() switch
        {
            "true" or "yes" or "on" or "1" => true,
            "false" or "no" or "off" or "0" => false,
            _ => throw Error($"is '{Value}'; give true or false"),
        };

    /// <summary>
    /// Converts full-width letters, digits and signs, as a Japanese keyboard produces them, to ASCII.
    /// </summary>
    public static string ToHalfWidth(string text) =>
        text.Aggregate(new StringBuilder(), (narrow, c) =>
                narrow.Append(c is >= '！' and <= '～' ? (char)(c - '！' + '!') : c)
            )
            .ToString();

    /// <summary>Parses a number from 0 to <paramref name="max"/>, and throws if the text is not one.</summary>
    public int ParseNumber(string text, int max) =>
        int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number)
        && number >= 0
        && number <= max
            ? number
            : throw Error($"has '{text}'; give 0 to {max}");

    /// <summary>
    /// Returns the error for this entry. <paramref name="problem"/> continues a sentence that begins with the entry's
    /// name.
    /// </summary>
    public ClusterStartException Error(string problem) => new(OneLine.Sanitize($"{Place}: {Name} {problem}."));
}
