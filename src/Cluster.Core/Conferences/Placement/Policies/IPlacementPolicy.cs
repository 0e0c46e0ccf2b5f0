namespace ActorCluster.Placement;

/// <summary>
/// Chooses the node whose media server a conference uses. Register your own policy as a service:
/// <c>services.AddSingleton&lt;IPlacementPolicy, MyPolicy&gt;()</c>.
/// </summary>
/// <remarks>
/// The policy is called on various threads, for one decision at a time in the whole cluster, and has 250 ms for each.
/// Decide from the given data alone, without network or disk access. If the policy throws, takes longer or names no
/// candidate, <c>weighted-participants</c> chooses instead, and the decision's reason says so.
/// </remarks>
public interface IPlacementPolicy
{
    /// <summary>Names the policy in explanations; the type's name by default.</summary>
    string Name => GetType().Name;

    /// <summary>Chooses among the nodes that can take the conference.</summary>
    /// <returns>The node name of a candidate; null to leave the choice to <c>weighted-participants</c>.</returns>
    string? Choose(PlacementQuestion question);
}
