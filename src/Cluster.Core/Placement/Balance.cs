using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>Which conferences should leave a node. A move costs its people no picture, but each of them a new connection: it must be worth that.</summary>
internal static class Balance
{
    /// <summary>Below that load nobody gains anything by a move.</summary>
    public const double IdleBelow = 0.5;

    /// <summary>By that share each move must lower the highest load.</summary>
    public const double GainLeast = 0.02;

    /// <summary>What each person who is disturbed takes off the gain of a move: as much as a connection costs.</summary>
    private const double UnitsPerDisturbed = 10;

    /// <summary>All conferences of a node that drains, or whose media server is gone; of the fullest node those whose moves gain most; of others none.</summary>
    /// <param name="incarnationId">Of the node.</param>
    /// <param name="view">What there is.</param>
    /// <param name="policy">Others than the default one may want what looks uneven here: they are left alone.</param>
    /// <param name="staying">Conferences that are left where they are; null for none.</param>
    public static ImmutableArray<string> Leaving(
        long incarnationId,
        PlacementView view,
        IPlacementPolicy policy,
        IReadOnlySet<string>? staying = null
    )
    {
        if (view.Nodes.FirstOrDefault(n => n.IncarnationId == incarnationId) is not { IsUp: true } node)
            return [];
        var movable = view.Rooms.Where(r => r.Uses(incarnationId) && staying?.Contains(r.Conference) != true).ToList();
        if (node.Server != MediaServerState.Serves)
            return [.. movable.Select(room => room.Conference)];
        if (policy != WeightedParticipants.Instance)
            return [];

        // A conference on several servers moves single participants by itself.
        var rooms = movable
            .Where(room => !room.IsSpread)
            .Select(room => (Room: room, Units: room.UnitsOn(node, view.Now)))
            .ToList();
        var load = view.LoadOf(node);
        var others = view
            .Nodes.Where(n => n.IncarnationId != incarnationId && n.Obstacle is null)
            .Select(n => (Node: n, Load: view.LoadOf(n)))
            .ToList();
        var leaving = ImmutableArray.CreateBuilder<string>();
        while (load >= IdleBelow && others.TrueForAll(o => o.Load <= load))
        {
            var moves = rooms
                .SelectMany(
                    _ => others,
                    (what, to) =>
                        (
                            What: what,
                            To: to,
                            Gain: load
                                - Math.Max(load - (what.Units / node.Units), to.Load + (what.Units / to.Node.Units))
                        )
                )
                .Select(m =>
                    (m.What, m.To, m.Gain, Worth: m.Gain - (m.What.Room.MostPeople * UnitsPerDisturbed / node.Units))
                )
                .Where(m => m.Gain >= load * GainLeast && m.Worth > 0)
                .OrderByDescending(m => m.Worth)
                .ThenBy(m => m.To.Load);
            var (best, target, _, _) = moves.FirstOrDefault(m =>
                view.KeepsZone(m.What.Room, m.To.Node) && LinksCarry(m.What.Room, m.To.Node, view)
            );
            if (best.Room is null)
                break;
            leaving.Add(best.Room.Conference);
            rooms.Remove(best);
            load -= best.Units / node.Units;
            others[others.IndexOf(target)] = (target.Node, target.Load + (best.Units / target.Node.Units));
        }
        return leaving.ToImmutable();
    }

    /// <summary>One that leaves for a node that it cannot reach gets a fuller one, and would be sent back from there.</summary>
    private static bool LinksCarry(MediaRoom room, MediaNode to, PlacementView view) =>
        view.OverloadedLink(to, room.Conference, ExpectedSize.OfPeopleIn(room, view.Now).People, room.Zones) is null;
}
