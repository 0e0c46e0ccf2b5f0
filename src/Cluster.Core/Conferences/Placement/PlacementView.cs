using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>A snapshot of the nodes, rooms and links on which a placement decision is based.</summary>
/// <param name="Nodes">The nodes, in the order that breaks ties.</param>
/// <param name="Rooms">
/// The media rooms of all conferences. Only those on the incarnations in <paramref name="Nodes"/> count.
/// </param>
/// <param name="Links">The capacities of the links between zones.</param>
/// <param name="Now">The time of the snapshot.</param>
internal sealed record PlacementView(
    ImmutableArray<MediaNode> Nodes,
    IReadOnlyCollection<MediaRoom> Rooms,
    ZoneLinks Links,
    DateTimeOffset Now
)
{
    /// <summary>Whether a room still exists. It ends with its node's incarnation, and with the media server.</summary>
    public bool Has(MediaRoom room) => Nodes.Any(n => n.IncarnationId == room.IncarnationId && n.HasMediaServer);

    /// <summary>Returns a node's load, where 1 is its full capacity.</summary>
    public double LoadOf(MediaNode node) =>
        Rooms.Where(r => r.Uses(node.IncarnationId)).Sum(r => r.UnitsOn(node, Now)) / node.Units;

    /// <summary>Returns the units of a node that are not guaranteed to other conferences.</summary>
    public double FreeOn(MediaNode node, string conference) =>
        node.Units - OthersOn(node, conference).Sum(room => room.UnitsOn(node, Now, onlyGuaranteed: true));

    /// <summary>
    /// Returns the view for moving a room. Its current node is excluded, and so are all nodes other than
    /// <paramref name="to"/> if that is given.
    /// </summary>
    public PlacementView ForMove(MediaRoom room, string? to) =>
        Excluding(node =>
        {
            if (node.IncarnationId == room.IncarnationId)
                return "is the conference's current node";
            if (to is not null)
                return node.Name == to ? null : "is not the requested node";
            return KeepsZone(room, node) ? null : "is not in the participants' zone";
        });

    /// <summary>Returns the view with each node excluded for which the function returns a reason.</summary>
    public PlacementView Excluding(Func<MediaNode, string?> exclusionReason) =>
        this with
        {
            Nodes =
            [
                .. Nodes.Select(node => node with { ExclusionReason = node.ExclusionReason ?? exclusionReason(node) }),
            ],
        };

    /// <summary>
    /// Returns whether a move to a node is acceptable as far as zones are concerned. It is not if the target is in
    /// another zone, the conference has media relays, and its home server still accepts conferences. Such a move would
    /// be undone at once, because the participants would be assigned back to a server in their current zone.
    /// </summary>
    public bool KeepsZone(MediaRoom room, MediaNode to)
    {
        if (room.Parts.IsEmpty)
            return true;
        var home = Nodes.FirstOrDefault(node => node.IncarnationId == room.IncarnationId);
        return home is not { Server: MediaServerState.Serves } || home.Zone == to.Zone;
    }

    /// <summary>
    /// Returns the rejection reason for the first link that a conference on this node would overload, or null if there
    /// is none.
    /// </summary>
    public string? OverloadedLink(MediaNode node, string conference, int participants, ZoneDistribution zones) =>
        Links.FindOverload(node.Zone, participants, zones, PlacedExcept(conference));

    /// <summary>Returns the Mbit/s that a link carries, optionally without one conference.</summary>
    public double Carried((string, string) link, string? except = null) =>
        ZoneLinks.Carried(link, PlacedExcept(except));

    /// <summary>
    /// Returns each node as a candidate, with its current load and its load with the conference added.
    /// </summary>
    /// <param name="conference">The conference's name. Its existing room, if any, is not counted.</param>
    /// <param name="size">The conference's expected size.</param>
    /// <param name="zones">The participants' zones.</param>
    public ImmutableArray<PlacementCandidate> EvaluateCandidates(
        string conference,
        ExpectedSize size,
        ZoneDistribution zones
    )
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
                    Obstacle = node.Obstacle ?? CapacityObstacle(node, free),
                };
            }),
        ];

        string? CapacityObstacle(MediaNode node, double free) =>
            size.RequiredUnits > free
                ? FormattableString.Invariant($"has {Math.Max(0, free):0} of {node.Units:0} units free")
                : OverloadedLink(node, conference, size.Participants, zones);
    }

    private IEnumerable<MediaRoom> OthersOn(MediaNode node, string conference) =>
        Rooms.Where(room => room.Uses(node.IncarnationId) && room.Conference != conference);

    private IEnumerable<(string Zone, MediaRoom Room)> PlacedExcept(string? conference) =>
        Nodes
            .Where(node => node.HasMediaServer)
            .Join(
                Rooms.Where(room => room.Conference != conference),
                node => node.IncarnationId,
                room => room.IncarnationId,
                (node, room) => (node.Zone, room)
            );
}
