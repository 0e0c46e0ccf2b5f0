using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>Decides which node a conference's media room goes to. No clock, store or network: all comes in, the decision and its figures go out.</summary>
internal static class Placer
{
    /// <param name="conference">Its name.</param>
    /// <param name="size">What it will be.</param>
    /// <param name="zones">Where its people are.</param>
    /// <param name="view">What there is. A room that the conference has already does not count.</param>
    /// <param name="policy">Chooses among the nodes that can take it.</param>
    /// <param name="random">Draws between equals; null: the first is taken.</param>
    public static PlacementDecision Decide(
        string conference,
        ExpectedSize size,
        PeopleByZone zones,
        PlacementView view,
        IPlacementPolicy policy,
        Random? random
    )
    {
        var nodes = view.Weigh(conference, size, zones);
        var decision = new PlacementDecision
        {
            Conference = conference,
            Reason = "",
            People = size.People,
            Units = size.Units,
            IsAnnounced = size.IsAnnounced,
            Candidates = nodes,
        };
        var able = nodes.Where(n => n.Obstacle is null).ToImmutableArray();
        if (able.IsEmpty && CanSpread(conference, size, view))
            return Decide(
                conference,
                size.Spreading(),
                zones,
                view.Barring(node => node.HasRelays ? null : "has no relays"),
                policy,
                random
            );
        if (able.IsEmpty)
            return decision with { Reason = Refusal(decision, size), LacksServer = !view.Nodes.Any(n => n.HasRooms) };

        var question = new PlacementQuestion
        {
            Conference = conference,
            People = size.People,
            Units = size.Units,
            Candidates = able,
            Random = random,
        };
        var (node, fault) = Ask(policy, question);
        var by = node is null ? WeightedParticipants.Instance : policy;
        node ??= WeightedParticipants.Instance.Choose(question);
        var chosen = view.Nodes.First(n => n.Name == node && n.Obstacle is null);
        return decision with
        {
            Node = node,
            IncarnationId = chosen.IncarnationId,
            HasRelays = chosen.HasRelays,
            Reason = FormattableString.Invariant(
                $"by {by.Name} for {size.People} people {size.Source} ({size.Units:0} units){fault}"
            ),
        };
    }

    /// <summary>Several servers with relays have room for it together.</summary>
    private static bool CanSpread(string conference, ExpectedSize size, PlacementView view) =>
        size.Needs > size.Spreading().Needs
        && view.Nodes.Where(node => node is { HasRelays: true, Obstacle: null })
            .Sum(node => Math.Max(0, view.FreeOn(node, conference))) >= size.Needs;

    /// <summary>A policy of a program's own may do anything, and costs no conference by it.</summary>
    private static (string? Node, string Fault) Ask(IPlacementPolicy policy, PlacementQuestion question)
    {
        var name = policy.GetType().Name;
        try
        {
            name = policy.Name;
            var node = policy.Choose(question);
            if (node is null)
                return (null, $"; {name} left the choice");
            return question.Candidates.Any(c => c.Node == node)
                ? (node, "")
                : (null, $"; {name} named '{node}', which is no candidate");
        }
        catch (Exception cause)
        {
            return (null, $"; {name} failed: {cause.Message}");
        }
    }

    private static string Refusal(PlacementDecision decision, ExpectedSize size)
    {
        if (decision.Candidates.IsEmpty)
            return "no node is up. Start one";
        var needs = FormattableString.Invariant(
            $"{size.People} people {size.Source} need {size.Needs:0} units, and no node can take them"
        );
        var nodes = string.Join("; ", decision.Candidates.Select(c => $"{c.Node} {c.Obstacle}"));
        return $"{needs}: {nodes}. Add a node, or raise Cluster:Node:Capacity where a machine has more than two cores";
    }
}
