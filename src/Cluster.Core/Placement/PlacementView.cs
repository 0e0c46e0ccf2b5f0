using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>All that is weighed, as it is at one moment.</summary>
/// <param name="Nodes">In the order by which equals are told apart.</param>
/// <param name="Rooms">
/// The media rooms of all conferences. Only those on the incarnations in <paramref name="Nodes"/> count.
/// </param>
/// <param name="Links">Between zones.</param>
/// <param name="Now">The moment.</param>
internal sealed record PlacementView(
    ImmutableArray<MediaNode> Nodes,
    IReadOnlyCollection<MediaRoom> Rooms,
    ZoneLinks Links,
    DateTimeOffset Now
)
{
    /// <summary>Whether a room still exists. It ends with its node's incarnation, and with the media server.</summary>
    public bool Has(MediaRoom room) => Nodes.Any(n => n.IncarnationId == room.IncarnationId && n.HasRooms);

    /// <summary>Load of a node, 1 being all that it is made for.</summary>
    public double LoadOf(MediaNode node) =>
        Rooms.Where(r => r.Uses(node.IncarnationId)).Sum(r => r.UnitsOn(node, Now)) / node.Units;

    /// <summary>The units of a node that other conferences do not have for sure.</summary>
    public double FreeOn(MediaNode node, string conference) =>
        node.Units - OthersOn(node, conference).Sum(room => room.UnitsOn(node, Now, onlySure: true));

    /// <summary>For a room that is to move: its own node is not wanted, and only <paramref name="to"/> where that is given.</summary>
    public PlacementView Without(MediaRoom room, string? to) =>
        Barring(node =>
            node.IncarnationId == room.IncarnationId ? "has it now"
            : to is not null ? (node.Name == to ? null : "is not the one that was asked for")
            : KeepsZone(room, node) ? null
            : "is in another zone than its participants"
        );

    /// <summary>With a reason for each node that is not wanted.</summary>
    public PlacementView Barring(Func<MediaNode, string?> whyNot) =>
        this with
        {
            Nodes = [.. Nodes.Select(node => node with { Barred = node.Barred ?? whyNot(node) })],
        };

    /// <summary>False if relays would bring the participants back at once from that node, to the zone that they have now.</summary>
    public bool KeepsZone(MediaRoom room, MediaNode to) =>
        room.Parts.IsEmpty
        || Nodes.FirstOrDefault(node => node.IncarnationId == room.IncarnationId)
            is not { Server: MediaServerState.Serves } home
        || home.Zone == to.Zone;

    /// <summary>The first link that would carry more than it can if a conference were on that node; null for none.</summary>
    public string? OverloadedLink(MediaNode node, string conference, int people, PeopleByZone zones) =>
        Links.Overloaded(node.Zone, people, zones, PlacedBut(conference));

    /// <summary>What a link carries for all conferences but one, in Mbit/s.</summary>
    public double Carried((string, string) link, string? but = null) => ZoneLinks.Carried(link, PlacedBut(but));

    /// <summary>Each node with what it carries, and would carry with a conference more.</summary>
    /// <param name="conference">Its own room, if it has one, does not count.</param>
    /// <param name="size">What it will be.</param>
    /// <param name="zones">Where its people are.</param>
    public ImmutableArray<PlacementCandidate> Weigh(string conference, ExpectedSize size, PeopleByZone zones)
    {
        return
        [
            .. Nodes.Select(node =>
            {
                var others = OthersOn(node, conference).ToList();
                var units = others.Sum(room => room.UnitsOn(node, Now));
                var free = FreeOn(node, conference);
                return new PlacementCandidate
                {
                    Node = node.Name,
                    Zone = node.Zone,
                    Capacity = node.Capacity,
                    Load = units / node.Units,
                    LoadAfter = (units + size.Units) / node.Units,
                    Conferences = others.Count,
                    Obstacle = node.Obstacle
                        ?? (
                            size.Needs > free
                                ? FormattableString.Invariant($"has {Math.Max(0, free):0} of {node.Units:0} units free")
                                : OverloadedLink(node, conference, size.People, zones)
                        ),
                };
            }),
        ];
    }

    private IEnumerable<MediaRoom> OthersOn(MediaNode node, string conference) =>
        Rooms.Where(room => room.Uses(node.IncarnationId) && room.Conference != conference);

    private IEnumerable<(string Zone, MediaRoom Room)> PlacedBut(string? conference) =>
        Nodes
            .Where(node => node.HasRooms)
            .Join(
                Rooms.Where(room => room.Conference != conference),
                node => node.IncarnationId,
                room => room.IncarnationId,
                (node, room) => (node.Zone, room)
            );
}
