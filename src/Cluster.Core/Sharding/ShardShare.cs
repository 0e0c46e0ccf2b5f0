using System.Collections.Immutable;
using Akka.Actor;

namespace ActorCluster.Sharding;

/// <summary>What one node has of a region's shards.</summary>
/// <param name="Region">The region's actor there.</param>
/// <param name="Shards">In the order in which they came.</param>
/// <param name="Capacity">Of the node, against that of the others.</param>
/// <param name="EmptyBy">The node drains, and should have none by then; null: it does not drain.</param>
internal sealed record ShardShare(
    IActorRef Region,
    ImmutableArray<string> Shards,
    double Capacity = 1,
    DateTimeOffset? EmptyBy = null
)
{
    /// <summary>Shards that an operator wants on this node, wherever they are.</summary>
    public ImmutableHashSet<string> Pinned { get; init; } = [];
}
