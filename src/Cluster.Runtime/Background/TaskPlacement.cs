using ActorCluster.Membership;

namespace ActorCluster.Background;

/// <summary>Which nodes run a background task. Every node applies these rules to its own copy of the membership table.</summary>
internal static class TaskPlacement
{
    /// <summary>Announced by nodes that pass over a draining node when they choose one.</summary>
    public const string Capability = "actorcluster:tasks";

    /// <summary>The first candidate that does not drain, or else the first. Null if there is none.</summary>
    /// <param name="candidates">In the order of preference.</param>
    /// <param name="allKnowDrains">False while a node of 0.3.0 or older runs, which would still take the first for the chosen one.</param>
    public static Incarnation? Choose(IReadOnlyList<Incarnation> candidates, bool allKnowDrains)
    {
        if (candidates is not [var first, ..])
            return null;
        return allKnowDrains ? candidates.FirstOrDefault(member => member.FreeBy is null) ?? first : first;
    }

    /// <inheritdoc cref="Choose" />
    public static Incarnation? Among(NodeState node, IEnumerable<Incarnation> candidates)
    {
        List<Incarnation> all = [.. candidates];
        return Choose(all, all is [{ FreeBy: not null }, ..] && node.MemberWithout(Capability) is null);
    }

    /// <summary>The oldest member that announces a capability, and does not drain.</summary>
    public static Incarnation? OldestWith(NodeState node, string capability) =>
        Among(node, node.Snapshot.Members.Where(member => member.Has(capability)));

    public static bool IsSelf(this NodeState node, Incarnation? member) =>
        member is not null && member.Id == node.Membership?.Self.Id;

    /// <summary>For work that all its nodes share: true unless this one drains, and another with the same roles does not.</summary>
    /// <param name="node">This node.</param>
    /// <param name="roles">Of Akka.Cluster; nulls are passed over.</param>
    public static bool TakesItsShare(NodeState node, IEnumerable<string?> roles)
    {
        var members = node.Snapshot.Members.Where(node.IsParticipant).ToList();
        return members.Find(member => node.IsSelf(member))?.FreeBy is null
            || !members.Exists(member => member.FreeBy is null && roles.OfType<string>().All(member.Has));
    }
}
