using System.Collections.Immutable;
using Akka.Actor;

namespace ActorCluster.Sharding;

/// <summary>The shards of a region that one node hosts, with the node's constraints.</summary>
/// <param name="Region">The region's actor on that node.</param>
/// <param name="Shards">The shards, in the order in which they were allocated.</param>
/// <param name="Capacity">The node's capacity, relative to that of the other nodes.</param>
/// <param name="DrainDeadline">
/// The time by which a draining node should have no shards; null if the node takes its share of shards. A front end,
/// which should never host shards, counts as draining with a deadline in the past.
/// </param>
internal sealed record ShardShare(
    IActorRef Region,
    ImmutableArray<string> Shards,
    double Capacity = 1,
    DateTimeOffset? DrainDeadline = null
)
{
    /// <summary>The shards that an operator has pinned to this node, wherever they are at present.</summary>
    public ImmutableHashSet<string> Pinned { get; init; } = [];
}
