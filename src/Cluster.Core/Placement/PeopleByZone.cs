using System.Collections.Immutable;
using System.Globalization;

namespace ActorCluster.Placement;

/// <summary>How a conference's people are spread over zones.</summary>
/// <param name="Counts">People known to be in each zone, above 0.</param>
internal sealed record PeopleByZone(ImmutableSortedDictionary<string, int> Counts)
{
    /// <summary>Nobody knows: no link is counted.</summary>
    public static readonly PeopleByZone Unknown = new(
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal)
    );

    /// <summary>All in one zone.</summary>
    public static PeopleByZone In(string zone) => zone.Length == 0 ? Unknown : new(Unknown.Counts.Add(zone, 1));

    /// <summary>Reads what <see cref="ToString"/> wrote; what it cannot read it leaves out.</summary>
    public static PeopleByZone Parse(string text)
    {
        var counts = Unknown.Counts.ToBuilder();
        foreach (var pair in text.Split(';', StringSplitOptions.RemoveEmptyEntries))
            if (
                pair.LastIndexOf('=') is var at and > 0
                && int.TryParse(pair.AsSpan(at + 1), CultureInfo.InvariantCulture, out var people)
                && people > 0
            )
                counts[pair[..at]] = people;
        return new(counts.ToImmutable());
    }

    /// <summary>Share of the people who are in a zone, 0 to 1.</summary>
    public double ShareOf(string zone) =>
        Counts.TryGetValue(zone, out var people) ? people / (double)Counts.Values.Sum() : 0;

    public override string ToString() =>
        string.Join(';', Counts.Select(c => string.Create(CultureInfo.InvariantCulture, $"{c.Key}={c.Value}")));
}
