using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>The placement settings of the operator and the application.</summary>
/// <param name="Policy">Chooses among the nodes that can take a conference.</param>
/// <param name="Links">The capacities of the links between zones.</param>
/// <param name="Hosts">Node names in order of preference among equals. Nodes that are not listed follow by age.</param>
internal sealed record PlacementRules(IPlacementPolicy Policy, ZoneLinks Links, ImmutableArray<string> Hosts)
{
    /// <summary>The built-in policies, which <c>Cluster:Placement:Policy</c> selects by name.</summary>
    public static readonly ImmutableArray<IPlacementPolicy> Policies =
    [
        WeightedParticipants.Instance,
        LeastConferences.Instance,
    ];

    public static readonly PlacementRules Default = new(WeightedParticipants.Instance, ZoneLinks.Unlimited, []);

    private static readonly TimeSpan s_customPolicyTimeout = TimeSpan.FromMilliseconds(250);

    /// <summary>Creates the rules from settings that have already been validated.</summary>
    /// <param name="policy">The name of one of <see cref="Policies"/>.</param>
    /// <param name="links">The link capacities, in the format of <see cref="ZoneLinks.Parse"/>.</param>
    /// <param name="hosts">Node names in order of preference.</param>
    /// <param name="custom">The application's policy, which overrides the named one; null for none.</param>
    public static PlacementRules Of(
        string policy,
        string links,
        ImmutableArray<string> hosts,
        IPlacementPolicy? custom
    ) =>
        new(
            custom is null ? PolicyOf(policy)! : new TimedPolicy(custom, s_customPolicyTimeout),
            ZoneLinks.Parse(links)!,
            hosts
        );

    /// <summary>Returns the built-in policy with this name, or null if there is none.</summary>
    public static IPlacementPolicy? PolicyOf(string name) => Policies.FirstOrDefault(p => p.Name == name);

    /// <summary>Sorts nodes in the order of <see cref="Hosts"/>. The others follow in their given order.</summary>
    public ImmutableArray<MediaNode> Order(IEnumerable<MediaNode> nodes) =>
        [.. nodes.OrderBy(n => Hosts.IndexOf(n.Name) is >= 0 and var index ? index : int.MaxValue)];
}
