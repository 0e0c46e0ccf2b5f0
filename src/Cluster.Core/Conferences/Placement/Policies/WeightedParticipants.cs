namespace ActorCluster.Placement;

/// <summary>
/// The default placement policy, which chooses the node that would have the lowest load with the conference added.
/// </summary>
internal sealed class WeightedParticipants : IPlacementPolicy
{
    public static readonly WeightedParticipants Instance = new();

    public string Name => "weighted-participants";

    public string Choose(PlacementQuestion question) => question.Least(c => c.LoadAfter).Node;
}
