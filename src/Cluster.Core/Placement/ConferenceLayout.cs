using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>The participants of one conference on their media servers, and what that costs servers and links. Not thread-safe.</summary>
/// <remarks>A stream crosses a link once for each participant who uses a server in another zone, but only once for each relay.</remarks>
internal sealed class ConferenceLayout
{
    private readonly Dictionary<string, MediaNode> _serverOf = new(StringComparer.Ordinal);
    private readonly Dictionary<long, Part> _parts = [];
    private MediaUse _all;

    public IReadOnlyDictionary<string, MediaNode> Servers => _serverOf;

    /// <summary>The servers that have participants.</summary>
    public IEnumerable<MediaNode> InUse => _parts.Values.Select(part => part.Node);

    public MediaNode? ServerOf(Attendee person) => _serverOf.GetValueOrDefault(person.Name);

    public int CountOn(MediaNode node) => _parts.GetValueOrDefault(node.IncarnationId)?.Use.People ?? 0;

    /// <summary>Puts a participant on a server, or with null on none.</summary>
    public void Put(Attendee person, MediaNode? node)
    {
        if (_serverOf.Remove(person.Name, out var former))
            Count(person, former, -1);
        if (node is null)
            return;
        _serverOf[person.Name] = node;
        Count(person, node, +1);
    }

    /// <summary>A relayed stream costs both of its servers as much as one receiver.</summary>
    public double UnitsOn(MediaNode node)
    {
        if (!_parts.TryGetValue(node.IncarnationId, out var part))
            return 0;
        var sent = part.Use.RelayedIn(_all).Units * (_parts.Count - 1);
        return part.Use.UnitsIn(_all)
            + sent
            + _parts.Values.Where(other => other != part).Sum(other => other.Use.RelayedIn(_all).Units);
    }

    /// <summary>The Mbit/s on each link that it uses, by <see cref="ZoneLinks.Key"/>.</summary>
    public Dictionary<(string, string), double> Traffic() =>
        Sum(
            _parts.Values.SelectMany(part =>
                TrafficOf(part).Select(with => (ZoneLinks.Key(part.Node.Zone, with.Zone), with.Mbit))
            )
        );

    public ImmutableArray<MediaPart> Parts() =>
        [
            .. _parts
                .Values.OrderBy(part => part.Node.IncarnationId)
                .Select(part => new MediaPart(
                    part.Node.IncarnationId,
                    part.Node.Name,
                    part.Node.Zone,
                    part.Use.People,
                    UnitsOn(part.Node),
                    Sum(TrafficOf(part))
                )),
        ];

    private static Dictionary<TKey, double> Sum<TKey>(IEnumerable<(TKey Key, double Mbit)> flows)
        where TKey : notnull
    {
        var sums = new Dictionary<TKey, double>();
        foreach (var (key, mbit) in flows)
            sums[key] = sums.GetValueOrDefault(key) + mbit;
        return sums;
    }

    private static bool IsLink(string one, string other) => one != other && one.Length > 0 && other.Length > 0;

    private IEnumerable<(string Zone, double Mbit)> TrafficOf(Part part)
    {
        foreach (var (zone, people) in part.Zones)
        {
            if (IsLink(part.Node.Zone, zone))
                yield return (zone, people.Sent.Mbit + people.ReceivedIn(_all).Mbit);
        }

        foreach (var origin in _parts.Values)
        {
            if (IsLink(part.Node.Zone, origin.Node.Zone))
                yield return (origin.Node.Zone, origin.Use.RelayedIn(_all).Mbit);
        }
    }

    private void Count(Attendee person, MediaNode node, int sign)
    {
        if (!_parts.TryGetValue(node.IncarnationId, out var part))
            _parts[node.IncarnationId] = part = new Part(node);
        _all = _all.Plus(person.Use, sign);
        part.Use = part.Use.Plus(person.Use, sign);
        part.Zones[person.Zone] = part.Zones.GetValueOrDefault(person.Zone).Plus(person.Use, sign);
        if (part.Zones[person.Zone].People == 0)
            part.Zones.Remove(person.Zone);
        if (part.Use.People == 0)
            _parts.Remove(node.IncarnationId);
    }

    private sealed class Part(MediaNode node)
    {
        public MediaNode Node => node;

        public MediaUse Use { get; set; }

        /// <summary>Its participants by the zone that they are in.</summary>
        public Dictionary<string, MediaUse> Zones { get; } = new(StringComparer.Ordinal);
    }
}
