namespace ActorCluster.Placement;

/// <summary>
/// Chooses the node whose media server a conference uses. Register one of your own as a service:
/// <c>services.AddSingleton&lt;IPlacementPolicy, Mine&gt;()</c>.
/// </summary>
/// <remarks>
/// It is called by several threads, one decision after the other in the whole cluster, and has a quarter of a second for each:
/// answer from what it is given, without a network or a disk. Where it throws, takes longer or names no candidate,
/// <c>weighted-participants</c> chooses, and the decision says so.
/// </remarks>
public interface IPlacementPolicy
{
    /// <summary>Names the policy in explanations; the type's name by default.</summary>
    string Name => GetType().Name;

    /// <summary>Chooses among nodes that all could take the conference.</summary>
    /// <returns>Name of a candidate's node; null to leave the choice to <c>weighted-participants</c>.</returns>
    string? Choose(PlacementQuestion question);
}
