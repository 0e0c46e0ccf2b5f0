using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>
/// A mutable assignment of one conference's participants to media servers, which computes the resulting load on servers
/// and on links between zones. Not thread-safe.
/// </summary>
/// <remarks>
/// If participants use a server in another zone, a stream crosses the link between the zones once for each of them. If
/// they use a server in their own zone, the stream crosses it only once, as a media relay between the servers.
/// </remarks>
internal sealed class ConferenceLayout
{
    private readonly Dictionary<string, MediaNode> _serverOf = new(StringComparer.Ordinal);
    private readonly Dictionary<long, Part> _parts = [];

    /// <summary>The use of all assigned participants together.</summary>
    private MediaUse _all;

    public IReadOnlyDictionary<string, MediaNode> Servers => _serverOf;

    /// <summary>The servers that have participants.</summary>
    public IEnumerable<MediaNode> InUse => _parts.Values.Select(part => part.Node);

    public MediaNode? ServerOf(Attendee attendee) => _serverOf.GetValueOrDefault(attendee.Name);

    public int CountOn(MediaNode node) => _parts.GetValueOrDefault(node.IncarnationId)?.Use.Participants ?? 0;

    /// <summary>Assigns a participant to a server, or to none if the node is null.</summary>
    public void Put(Attendee attendee, MediaNode? node)
    {
        if (_serverOf.Remove(attendee.Name, out var previous))
            UpdateTotals(attendee, previous, -1);
        if (node is null)
            return;
        _serverOf[attendee.Name] = node;
        UpdateTotals(attendee, node, +1);
    }

    /// <summary>
    /// Returns the conference's load on a server. A relayed stream costs each of its two servers as much as one
    /// receiver.
    /// </summary>
    public double UnitsOn(MediaNode node)
    {
        if (!_parts.TryGetValue(node.IncarnationId, out var part))
            return 0;
        var sent = part.Use.RelayedIn(_all).Units * (_parts.Count - 1);
        return part.Use.UnitsIn(_all)
            + sent
            + _parts.Values.Where(other => other != part).Sum(other => other.Use.RelayedIn(_all).Units);
    }

    /// <summary>Returns the Mbit/s on each link that the conference uses, by <see cref="ZoneLinks.Key"/>.</summary>
    public Dictionary<(string, string), double> Traffic() =>
        Sum(
            _parts.Values.SelectMany(part =>
                TrafficOf(part).Select(traffic => (ZoneLinks.Key(part.Node.Zone, traffic.Zone), traffic.Mbit))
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
                    part.Use.Participants,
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
        foreach (var (zone, group) in part.Zones)
        {
            if (IsLink(part.Node.Zone, zone))
                yield return (zone, group.Sent.Mbit + group.ReceivedIn(_all).Mbit);
        }

        foreach (var origin in _parts.Values)
        {
            if (IsLink(part.Node.Zone, origin.Node.Zone))
                yield return (origin.Node.Zone, origin.Use.RelayedIn(_all).Mbit);
        }
    }

    private void UpdateTotals(Attendee attendee, MediaNode node, int sign)
    {
        if (!_parts.TryGetValue(node.IncarnationId, out var part))
            _parts[node.IncarnationId] = part = new Part(node);
        _all = _all.Plus(attendee.Use, sign);
        part.Use = part.Use.Plus(attendee.Use, sign);
        part.Zones[attendee.Zone] = part.Zones.GetValueOrDefault(attendee.Zone).Plus(attendee.Use, sign);
        if (part.Zones[attendee.Zone].Participants == 0)
            part.Zones.Remove(attendee.Zone);
        if (part.Use.Participants == 0)
            _parts.Remove(node.IncarnationId);
    }

    private sealed class Part(MediaNode node)
    {
        public MediaNode Node => node;

        public MediaUse Use { get; set; }

        /// <summary>The use of this server's participants, by their zone.</summary>
        public Dictionary<string, MediaUse> Zones { get; } = new(StringComparer.Ordinal);
    }
}
