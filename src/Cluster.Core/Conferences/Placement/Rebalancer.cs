using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>
/// Selects the conferences that should move off a node. A move does not interrupt video, but every participant must
/// reconnect, so the gain must outweigh that cost.
/// </summary>
internal static class Rebalancer
{
    /// <summary>
    /// A node whose load is below this fraction of its capacity is not rebalanced, because a move would gain nothing.
    /// </summary>
    public const double SourceLoadMin = 0.5;

    /// <summary>The minimum fraction by which each move must lower the highest load.</summary>
    public const double GainMin = 0.02;

    /// <summary>
    /// The cost of a move for each participant, in the units of <see cref="MediaUse"/>: that of one connection.
    /// </summary>
    private const double UnitsPerReconnect = 10;

    /// <summary>
    /// Returns the conferences that should leave a node: all if it is draining or its media server is gone, those whose
    /// moves gain most if it is the most loaded node, and otherwise none.
    /// </summary>
    /// <param name="incarnationId">The node's incarnation.</param>
    /// <param name="view">The current nodes and rooms.</param>
    /// <param name="policy">
    /// The placement policy. Only the default policy rebalances, because another may intend an uneven load.
    /// </param>
    /// <param name="pinned">The pinned conferences, which must not move; null for none.</param>
    public static ImmutableArray<string> SelectConferencesToMove(
        long incarnationId,
        PlacementView view,
        IPlacementPolicy policy,
        IReadOnlySet<string>? pinned = null
    )
    {
        if (view.Nodes.FirstOrDefault(n => n.IncarnationId == incarnationId) is not { IsUp: true } node)
            return [];
        var movable = view.Rooms.Where(r => r.Uses(incarnationId) && pinned?.Contains(r.Conference) != true).ToList();
        if (node.Server != MediaServerState.Serves)
            return [.. movable.Select(room => room.Conference)];
        if (policy != WeightedParticipants.Instance)
            return [];

        // A conference on several servers is left out. ParticipantPlacer balances it by moving single participants.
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
        while (load >= SourceLoadMin && others.TrueForAll(o => o.Load <= load))
        {
            var best = rooms
                .SelectMany(_ => others, (room, target) => EvaluateMove(room, target, node, load))
                .Where(move => move.Gain >= load * GainMin && move.NetGain > 0)
                .OrderByDescending(move => move.NetGain)
                .ThenBy(move => move.TargetLoad)
                .FirstOrDefault(move =>
                    view.KeepsZone(move.Room, move.Target) && LinksCanCarry(move.Room, move.Target, view)
                );
            if (best is null)
                break;
            leaving.Add(best.Room.Conference);
            rooms.Remove((best.Room, best.Units));
            load -= best.Units / node.Units;
            others[others.IndexOf((best.Target, best.TargetLoad))] = (
                best.Target,
                best.TargetLoad + (best.Units / best.Target.Units)
            );
        }
        return leaving.ToImmutable();
    }

    private static Move EvaluateMove(
        (MediaRoom Room, double Units) room,
        (MediaNode Node, double Load) target,
        MediaNode source,
        double sourceLoad
    )
    {
        var highestLoadAfter = Math.Max(
            sourceLoad - (room.Units / source.Units),
            target.Load + (room.Units / target.Node.Units)
        );
        var gain = sourceLoad - highestLoadAfter;
        var reconnectCost = room.Room.PeakParticipants * UnitsPerReconnect / source.Units;
        return new Move(room.Room, room.Units, target.Node, target.Load, gain, gain - reconnectCost);
    }

    /// <summary>
    /// Returns whether the links between zones can carry a conference on the target node. This class only selects the
    /// conferences that leave, and <see cref="Placer"/> then chooses their new nodes. If the links ruled out the
    /// intended target, the conference would be placed on a fuller node, and would soon be moved again.
    /// </summary>
    private static bool LinksCanCarry(MediaRoom room, MediaNode to, PlacementView view) =>
        view.OverloadedLink(to, room.Conference, ExpectedSize.FromRoom(room, view.Now).Participants, room.Zones)
            is null;

    /// <summary>
    /// A possible move of a room. Its gain is how much the higher of the two nodes' loads falls, and its net gain is
    /// that minus the cost of reconnecting.
    /// </summary>
    private sealed record Move(
        MediaRoom Room,
        double Units,
        MediaNode Target,
        double TargetLoad,
        double Gain,
        double NetGain
    );
}
