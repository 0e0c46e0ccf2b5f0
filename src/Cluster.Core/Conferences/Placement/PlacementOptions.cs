using ActorCluster.Placement;

namespace ActorCluster.Hosting;

/// <summary>Which node's media server a conference uses. The same on every node.</summary>
public sealed class PlacementOptions
{
    /// <summary>
    /// How a conference's node is chosen. <c>weighted-participants</c> picks the node that would have the lowest load
    /// with the new conference. <c>least-conferences</c> picks the one with the fewest conferences for its capacity.
    /// Use the same value on every node.
    /// </summary>
    /// <remarks>
    /// Ties are broken at random, or by the order of the hosts in an imported <c>cam.ini</c>. An <see
    /// cref="IPlacementPolicy"/> in the application's services takes precedence over both policies.
    /// </remarks>
    public string Policy { get; set; } = WeightedParticipants.Instance.Name;

    /// <summary>
    /// The capacities of the links between zones, in Mbit/s: <c>berlin/paris=100, berlin/rome=50</c>. A link that is
    /// not listed has no limit.
    /// </summary>
    public string Links { get; set; } = "";

    internal IEnumerable<string> Validate()
    {
        if (PlacementRules.PolicyOf(Policy) is null)
            yield return $"Cluster:Placement:Policy is '{Policy}'; "
                + $"give {string.Join(" or ", PlacementRules.Policies.Select(policy => policy.Name))}. "
                + "To use a policy of your own, register it as a service.";
        if (ZoneLinks.Parse(Links) is null)
            yield return $"Cluster:Placement:Links is '{Links}'; "
                + "give zones and Mbit/s, for example berlin/paris=100, berlin/rome=50.";
    }
}
