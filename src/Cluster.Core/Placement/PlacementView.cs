using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>All that is weighed, as it is at one moment.</summary>
/// <param name="Nodes">In the order by which equals are told apart.</param>
/// <param name="Rooms">
/// The media rooms of all conferences. Only those on the incarnations in <paramref name="Nodes"/> count.
/// </param>
/// <param name="Links">Between zones.</param>
/// <param name="Now">The moment.</param>
internal sealed record PlacementView(ImmutableArray<MediaNode> Nodes, IReadOnlyCollection<MediaRoom> Rooms, ZoneLinks Links, DateTimeOffset Now)
{
    /// <summary>Whether a room still exists. It ends with its node's incarnation, and with the media server.</summary>
    public bool Has(MediaRoom room) => Nodes.Any(n => n.IncarnationId == room.IncarnationId && n.HasRooms);

    /// <summary>Load of a node, 1 being all that it is made for.</summary>
    public double LoadOf(MediaNode node) =>
        Rooms.Where(r => r.IncarnationId == node.IncarnationId).Sum(r => r.UnitsAt(Now, node.ReportedAt)) / node.Units;

    /// <summary>For a room that is to move: its own node is not wanted, and only <paramref name="to"/> where that is given.</summary>
    public PlacementView Without(MediaRoom room, string? to) =>
        this with { Nodes = [.. Nodes.Select(n => n with { Barred = n.IncarnationId == room.IncarnationId ? "has it now" : to is not null && n.Name != to ? "is not the one that was asked for" : null })] };

    /// <summary>The first link that would carry more than it can if a conference were on that node; null for none.</summary>
    public string? OverloadedLink(MediaNode node, string conference, int people, PeopleByZone zones) =>
        Links.Overloaded(node.Zone, people, zones, Nodes.Where(n => n.HasRooms).Join(Rooms.Where(r => r.Conference != conference), n => n.IncarnationId, r => r.IncarnationId, (n, r) => (n.Zone, r)));

    /// <summary>Each node with what it carries, and would carry with a conference more.</summary>
    /// <param name="conference">Its own room, if it has one, does not count.</param>
    /// <param name="size">What it will be.</param>
    /// <param name="zones">Where its people are.</param>
    public ImmutableArray<PlacementCandidate> Weigh(string conference, ExpectedSize size, PeopleByZone zones)
    {
        var others = Rooms.Where(r => r.Conference != conference).ToLookup(r => r.IncarnationId);
        return [.. Nodes.Select(node =>
        {
            var units = others[node.IncarnationId].Sum(r => r.UnitsAt(Now, node.ReportedAt));
            var free = node.Units - others[node.IncarnationId].Sum(r => r.SureAt(Now, node.ReportedAt));
            return new PlacementCandidate
            {
                Node = node.Name,
                Zone = node.Zone,
                Capacity = node.Capacity,
                Load = units / node.Units,
                LoadAfter = (units + size.Units) / node.Units,
                Conferences = others[node.IncarnationId].Count(),
                Obstacle = node.Obstacle ?? (size.Needs > free ? FormattableString.Invariant($"has {Math.Max(0, free):0} of {node.Units:0} units free") : OverloadedLink(node, conference, size.People, zones)),
            };
        })];
    }
}
