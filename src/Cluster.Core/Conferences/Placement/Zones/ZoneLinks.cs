using System.Collections.Immutable;
using System.Globalization;

namespace ActorCluster.Placement;

/// <summary>
/// The capacities of the network links between zones, in Mbit/s. A link that is not listed has no limit.
/// </summary>
/// <param name="Capacities">The capacity for each pair of zones, with the pair in ordinal order.</param>
internal sealed record ZoneLinks(ImmutableDictionary<(string, string), double> Capacities)
{
    public static readonly ZoneLinks Unlimited = new(ImmutableDictionary<(string, string), double>.Empty);

    /// <summary>Parses a list such as <c>berlin/paris=100, berlin/rome=50</c>. Returns null if it is invalid.</summary>
    public static ZoneLinks? Parse(string text)
    {
        var links = Unlimited.Capacities.ToBuilder();
        foreach (var link in text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (
                link.Split('=', StringSplitOptions.TrimEntries) is not [var pair, var mbitText]
                || pair.Split('/', StringSplitOptions.TrimEntries) is not [{ Length: > 0 } one, { Length: > 0 } other]
            )
                return null;
            if (
                one == other
                || !double.TryParse(mbitText, CultureInfo.InvariantCulture, out var mbit)
                || mbit is not (> 0 and <= 1_000_000)
            )
                return null;
            links[Key(one, other)] = mbit;
        }
        return new(links.ToImmutable());
    }

    /// <summary>
    /// Returns the Mbit/s that a conference's server sends to the participants in the zone <paramref name="other"/>,
    /// each of whom receives all audio streams and up to nine videos.
    /// </summary>
    public static double Mbit(int participants, ZoneDistribution zones, string other) =>
        zones.ShareOf(other) * MediaUse.Expected(participants).ReceivedIn(MediaUse.Expected(participants)).Mbit;

    /// <summary>Returns the Mbit/s on the link between two zones, in both directions together.</summary>
    /// <param name="link">The link, as <see cref="Key"/> names it.</param>
    /// <param name="rooms">All placed rooms, each with the zone of its node.</param>
    public static double Carried((string One, string Other) link, IEnumerable<(string Zone, MediaRoom Room)> rooms) =>
        rooms.Sum(placed =>
            placed.Room.Parts.IsEmpty
                ? TrafficOn(
                    placed.Zone,
                    other => Mbit(placed.Room.ExpectedParticipants, placed.Room.Zones, other),
                    link
                )
                : placed.Room.Parts.Sum(part =>
                    TrafficOn(part.Zone, other => part.Traffic.GetValueOrDefault(other), link)
                )
        );

    /// <summary>Returns the rejection reason if a link cannot carry this traffic, or null if it can.</summary>
    public string? FindOverload((string One, string Other) link, double mbit) =>
        Capacities.TryGetValue(Key(link.One, link.Other), out var capacity) && mbit > capacity
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"the link {link.One}/{link.Other} would carry "
                    + $"{Math.Round(mbit, mbit < 10 ? 1 : 0)} of {capacity:0.#} Mbit/s"
            )
            : null;

    /// <summary>
    /// Returns the rejection reason for the first link that a new conference on a node would overload, or null if there
    /// is none.
    /// </summary>
    /// <param name="zone">The node's zone.</param>
    /// <param name="participants">The expected number of participants.</param>
    /// <param name="zones">The participants' zones.</param>
    /// <param name="rooms">All placed rooms, each with the zone of its node.</param>
    public string? FindOverload(
        string zone,
        int participants,
        ZoneDistribution zones,
        IEnumerable<(string Zone, MediaRoom Room)> rooms
    )
    {
        foreach (var other in zones.Counts.Keys)
        {
            if (other == zone || !Capacities.ContainsKey(Key(zone, other)))
                continue;
            if (
                FindOverload((zone, other), Carried((zone, other), rooms) + Mbit(participants, zones, other)) is
                { } rejection
            )
                return rejection;
        }
        return null;
    }

    /// <summary>Returns the key of the link between two zones, which does not depend on their order.</summary>
    public static (string, string) Key(string one, string other) =>
        string.CompareOrdinal(one, other) < 0 ? (one, other) : (other, one);

    /// <summary>
    /// Returns the traffic that a server in a zone causes on a link; 0 if the link does not end in that zone.
    /// </summary>
    private static double TrafficOn(string zone, Func<string, double> mbitWith, (string One, string Other) link)
    {
        if (zone == link.One)
            return mbitWith(link.Other);
        return zone == link.Other ? mbitWith(link.One) : 0;
    }
}
