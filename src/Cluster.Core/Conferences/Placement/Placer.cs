using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>
/// Decides on which node a conference's media room is placed. It is a pure function, without clock, database or
/// network.
/// </summary>
internal static class Placer
{
    /// <param name="conference">The conference's name.</param>
    /// <param name="size">The conference's expected size.</param>
    /// <param name="zones">The participants' zones.</param>
    /// <param name="view">The current nodes and rooms. The conference's existing room, if any, is not counted.</param>
    /// <param name="policy">Chooses among the nodes that can take it.</param>
    /// <param name="random">Breaks ties; null to take the first of the equal nodes.</param>
    public static PlacementDecision Decide(
        string conference,
        ExpectedSize size,
        ZoneDistribution zones,
        PlacementView view,
        IPlacementPolicy policy,
        Random? random
    )
    {
        var nodes = view.EvaluateCandidates(conference, size, zones);
        var decision = new PlacementDecision
        {
            Conference = conference,
            Reason = "",
            People = size.Participants,
            Units = size.Units,
            IsAnnounced = size.IsAnnounced,
            Candidates = nodes,
        };
        var eligible = nodes.Where(n => n.Obstacle is null).ToImmutableArray();
        if (eligible.IsEmpty && CanSpread(conference, size, view))
            return Decide(
                conference,
                size.ForSeveralServers(),
                zones,
                view.Excluding(node => node.HasRelays ? null : "has no media relays"),
                policy,
                random
            );
        if (eligible.IsEmpty)
            return decision with
            {
                Reason = RejectionReason(decision, size),
                LacksServer = !view.Nodes.Any(n => n.HasMediaServer),
            };

        var question = new PlacementQuestion
        {
            Conference = conference,
            People = size.Participants,
            Units = size.Units,
            Candidates = eligible,
            Random = random,
        };
        var (node, note) = CallPolicy(policy, question);
        var decidingPolicy = node is null ? WeightedParticipants.Instance : policy;
        node ??= WeightedParticipants.Instance.Choose(question);
        var chosen = view.Nodes.First(n => n.Name == node && n.Obstacle is null);
        var basis = FormattableString.Invariant($"{size.Source}; {size.Units:0} units");
        return decision with
        {
            Node = node,
            IncarnationId = chosen.IncarnationId,
            HasRelays = chosen.HasRelays,
            Reason = FormattableString.Invariant(
                $"chosen by {decidingPolicy.Name} for {size.Participants} participants ({basis}){note}"
            ),
        };
    }

    /// <summary>
    /// Returns whether a conference that fits on no single node could be spread over several: the servers with media
    /// relays together must have enough free capacity for it. It returns false if spreading would not lower the
    /// capacity that the home server needs, which also ends the recursion in <see cref="Decide"/>.
    /// </summary>
    private static bool CanSpread(string conference, ExpectedSize size, PlacementView view) =>
        size.RequiredUnits > size.ForSeveralServers().RequiredUnits
        && view.Nodes.Where(node => node is { HasRelays: true, Obstacle: null })
            .Sum(node => Math.Max(0, view.FreeOn(node, conference))) >= size.RequiredUnits;

    /// <summary>
    /// Calls a policy, which may be the application's and may fail in any way. If it fails or chooses no candidate, the
    /// node is null, so that the default policy places the conference. The note then says why, and is appended to the
    /// decision's reason.
    /// </summary>
    private static (string? Node, string Note) CallPolicy(IPlacementPolicy policy, PlacementQuestion question)
    {
        var name = policy.GetType().Name;
        try
        {
            name = policy.Name;
            var node = policy.Choose(question);
            if (node is null)
                return (null, $"; {name} chose no node, so the default policy decided");
            return question.Candidates.Any(c => c.Node == node)
                ? (node, "")
                : (null, $"; {name} named '{node}', which is not a candidate");
        }
        catch (Exception cause)
        {
            return (null, $"; {name} failed: {cause.Message}");
        }
    }

    private static string RejectionReason(PlacementDecision decision, ExpectedSize size)
    {
        if (decision.Candidates.IsEmpty)
            return "no node is up. Start one";
        var needs = FormattableString.Invariant(
            $"{size.Participants} participants ({size.Source}) need {size.RequiredUnits:0} units"
        );
        var nodes = string.Join("; ", decision.Candidates.Select(c => $"{c.Node} {c.Obstacle}"));
        return $"{needs}, and no node can take them: {nodes}. "
            + "Add a node, or raise Cluster:Node:Capacity on larger machines (1 stands for two cores)";
    }
}
