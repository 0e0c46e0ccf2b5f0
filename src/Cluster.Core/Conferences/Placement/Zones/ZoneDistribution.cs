using System.Collections.Immutable;
using System.Globalization;

namespace ActorCluster.Placement;

/// <summary>How a conference's participants are distributed over zones.</summary>
/// <param name="Counts">
/// The number of participants known to be in each zone, always above 0. Only the ratio between the zones is used.
/// </param>
internal sealed record ZoneDistribution(ImmutableSortedDictionary<string, int> Counts)
{
    /// <summary>The distribution is unknown, so no link traffic is counted.</summary>
    public static readonly ZoneDistribution Unknown = new(
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal)
    );

    /// <summary>Returns the distribution with all participants in one zone.</summary>
    public static ZoneDistribution In(string zone) => zone.Length == 0 ? Unknown : new(Unknown.Counts.Add(zone, 1));

    /// <summary>
    /// Parses the format of <see cref="ToString"/>, such as <c>berlin=3;paris=1</c>. Invalid entries are skipped.
    /// </summary>
    public static ZoneDistribution Parse(string text)
    {
        var counts = Unknown.Counts.ToBuilder();
        foreach (var pair in text.Split(';', StringSplitOptions.RemoveEmptyEntries))
            if (
                pair.LastIndexOf('=') is var separator and > 0
                && int.TryParse(pair.AsSpan(separator + 1), CultureInfo.InvariantCulture, out var count)
                && count > 0
            )
                counts[pair[..separator]] = count;
        return new(counts.ToImmutable());
    }

    /// <summary>Returns the fraction of the participants who are in a zone, 0 to 1.</summary>
    public double ShareOf(string zone) =>
        Counts.TryGetValue(zone, out var count) ? count / (double)Counts.Values.Sum() : 0;

    public override string ToString() =>
        string.Join(';', Counts.Select(c => string.Create(CultureInfo.InvariantCulture, $"{c.Key}={c.Value}")));
}
