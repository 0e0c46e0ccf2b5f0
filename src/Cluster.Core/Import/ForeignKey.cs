using System.Globalization;
using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Import;

/// <summary>An entry of another product's file.</summary>
/// <param name="Name">As it is written.</param>
/// <param name="Values">One, or the arguments of a call.</param>
/// <param name="Place">File, line and column.</param>
internal sealed record ForeignKey(string Name, IReadOnlyList<string> Values, string Place)
{
    /// <summary>What the file calls each value; empty for one without a name.</summary>
    public IReadOnlyList<string> Labels { get; init; } = [];

    /// <summary>It belongs to something inside the file, and not to the whole.</summary>
    public bool IsNested { get; init; }

    public string Value => string.Join(", ", Values);

    /// <summary>Whatever its case; a setter is called by what it sets.</summary>
    public string Word =>
        Name.ToLowerInvariant() is var word && word.StartsWith("set", StringComparison.Ordinal) ? word[3..] : word;

    public bool Flag =>
        Narrow(Value).ToLowerInvariant() switch
        {
            "true" or "yes" or "on" or "1" => true,
            "false" or "no" or "off" or "0" => false,
            _ => throw Fault($"is '{Value}'; give true or false"),
        };

    /// <summary>A Japanese keyboard gives letters, digits and signs at full width.</summary>
    public static string Narrow(string text) =>
        text.Aggregate(new StringBuilder(), (narrow, c) =>
                narrow.Append(c is >= '！' and <= '～' ? (char)(c - '！' + '!') : c)
            )
            .ToString();

    public int Number(string text, int most) =>
        int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number)
        && number >= 0
        && number <= most
            ? number
            : throw Fault($"has '{text}'; give 0 to {most}");

    public ClusterStartException Fault(string what) => new(OneLine.Of($"{Place}: {Name} {what}."));
}
