using System.Collections.Immutable;
using System.Globalization;

namespace ActorCluster.Placement;

/// <summary>What the links between zones carry, in Mbit/s. A link that is not named has no limit.</summary>
/// <param name="Capacities">By the two zones, in ordinal order.</param>
internal sealed record ZoneLinks(ImmutableDictionary<(string, string), double> Capacities)
{
    public static readonly ZoneLinks Unlimited = new(ImmutableDictionary<(string, string), double>.Empty);

    /// <summary>Reads <c>berlin/paris=100, berlin/rome=50</c>; null where that is not what it says.</summary>
    public static ZoneLinks? Parse(string text)
    {
        var links = Unlimited.Capacities.ToBuilder();
        foreach (var link in text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (
                link.Split('=', StringSplitOptions.TrimEntries) is not [var pair, var figure]
                || pair.Split('/', StringSplitOptions.TrimEntries) is not [{ Length: > 0 } one, { Length: > 0 } other]
            )
                return null;
            if (
                one == other
                || !double.TryParse(figure, CultureInfo.InvariantCulture, out var mbit)
                || mbit is not (> 0 and <= 1_000_000)
            )
                return null;
            links[Key(one, other)] = mbit;
        }
        return new(links.ToImmutable());
    }

    /// <summary>What a conference on a node of one zone sends over the link to another, in Mbit/s: each person there receives all voices and up to nine pictures.</summary>
    public static double Mbit(int people, PeopleByZone zones, string other) =>
        zones.ShareOf(other) * MediaUse.Expected(people).ReceivedIn(MediaUse.Expected(people)).Mbit;

    /// <summary>What the link between two zones carries, in both directions together.</summary>
    /// <param name="link">As <see cref="Key"/> names it.</param>
    /// <param name="rooms">All that are placed, each with the zone of its node.</param>
    public static double Carried((string One, string Other) link, IEnumerable<(string Zone, MediaRoom Room)> rooms) =>
        rooms.Sum(placed =>
            placed.Room.Parts.IsEmpty
                ? Across(placed.Zone, other => Mbit(placed.Room.People, placed.Room.Zones, other), link)
                : placed.Room.Parts.Sum(part => Across(part.Zone, other => part.Traffic.GetValueOrDefault(other), link))
        );

    /// <summary>The rejection if a link cannot carry so much; null if it can.</summary>
    public string? Overloaded((string One, string Other) link, double mbit) =>
        Capacities.TryGetValue(Key(link.One, link.Other), out var capacity) && mbit > capacity
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"the link {link.One}/{link.Other} would carry {Math.Round(mbit, mbit < 10 ? 1 : 0)} of {capacity:0.#} Mbit/s"
            )
            : null;

    /// <summary>The first link that would carry more than it can if a conference came to a node; null for none.</summary>
    /// <param name="zone">The node's.</param>
    /// <param name="people">Expected in the conference.</param>
    /// <param name="zones">Where they are.</param>
    /// <param name="rooms">All that are placed, each with the zone of its node.</param>
    public string? Overloaded(
        string zone,
        int people,
        PeopleByZone zones,
        IEnumerable<(string Zone, MediaRoom Room)> rooms
    )
    {
        foreach (var other in zones.Counts.Keys)
        {
            if (other == zone || !Capacities.ContainsKey(Key(zone, other)))
                continue;
            if (Overloaded((zone, other), Carried((zone, other), rooms) + Mbit(people, zones, other)) is { } rejection)
                return rejection;
        }
        return null;
    }

    /// <summary>The one name of the link between two zones.</summary>
    public static (string, string) Key(string one, string other) =>
        string.CompareOrdinal(one, other) < 0 ? (one, other) : (other, one);

    private static double Across(string zone, Func<string, double> mbitWith, (string One, string Other) link) =>
        zone == link.One ? mbitWith(link.Other)
        : zone == link.Other ? mbitWith(link.One)
        : 0;
}
