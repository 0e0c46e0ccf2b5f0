namespace ActorCluster.Placement;

/// <summary>
/// The placement policy that chooses the node with the fewest conferences for its capacity, whatever their size.
/// </summary>
internal sealed class LeastConferences : IPlacementPolicy
{
    public static readonly LeastConferences Instance = new();

    public string Name => "least-conferences";

    public string Choose(PlacementQuestion question) => question.Least(c => (c.Conferences + 1) / c.Capacity).Node;
}
