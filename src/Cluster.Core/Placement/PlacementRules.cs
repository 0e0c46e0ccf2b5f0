using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>What an operator and a program have set.</summary>
/// <param name="Policy">Chooses among the nodes that can take a conference.</param>
/// <param name="Links">What the links between zones carry.</param>
/// <param name="Hosts">Names of nodes, the first one preferred among equals; those that are not named follow by age.</param>
internal sealed record PlacementRules(IPlacementPolicy Policy, ZoneLinks Links, ImmutableArray<string> Hosts)
{
    /// <summary>Those that <c>Cluster:Placement:Policy</c> names.</summary>
    public static readonly ImmutableArray<IPlacementPolicy> Policies =
    [
        WeightedParticipants.Instance,
        LeastConferences.Instance,
    ];

    public static readonly PlacementRules Default = new(WeightedParticipants.Instance, ZoneLinks.Unlimited, []);

    private static readonly TimeSpan s_ownPolicyWithin = TimeSpan.FromMilliseconds(250);

    /// <summary>As the settings say, which have been validated.</summary>
    /// <param name="policy">Name of one of <see cref="Policies"/>.</param>
    /// <param name="links">As <see cref="ZoneLinks.Parse"/> reads them.</param>
    /// <param name="hosts">Names of nodes.</param>
    /// <param name="own">A policy of the program's own, which comes before the one that is named; null for none.</param>
    public static PlacementRules Of(string policy, string links, ImmutableArray<string> hosts, IPlacementPolicy? own) =>
        new(own is null ? PolicyOf(policy)! : new TimedPolicy(own, s_ownPolicyWithin), ZoneLinks.Parse(links)!, hosts);

    /// <summary>Null where none has that name.</summary>
    public static IPlacementPolicy? PolicyOf(string name) => Policies.FirstOrDefault(p => p.Name == name);

    /// <summary>Nodes in the order of <see cref="Hosts"/>, then as they come.</summary>
    public ImmutableArray<MediaNode> Order(IEnumerable<MediaNode> nodes) =>
        [.. nodes.OrderBy(n => Hosts.IndexOf(n.Name) is >= 0 and var place ? place : int.MaxValue)];
}
