using System.Collections.Immutable;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorCluster.Sharding;

/// <summary>
/// The shard allocation strategy that applies <see cref="ShardSpread"/>. Every node has an instance, so drain requests
/// and pins apply wherever the coordinator runs.
/// </summary>
/// <param name="snapshot">Returns the current membership snapshot.</param>
/// <param name="time">The clock for drain deadlines. The clocks of nodes may differ by seconds.</param>
/// <param name="homes">
/// Records where shards are. It is set only for the region of rooms, whose shards operators can see and pin.
/// </param>
internal sealed class PlacedShards(Func<MembershipSnapshot> snapshot, TimeProvider time, ShardHomes? homes = null)
    : IActorSystemDependentAllocationStrategy
{
    private Cluster? _cluster;
    private TimeSpan _rebalanceInterval;

    /// <summary>The region's own rebalance interval; null if it uses that of the actor system.</summary>
    public TimeSpan? RebalanceEvery { get; init; }

    public void Start(ActorSystem system)
    {
        _cluster = Cluster.Get(system);
        _rebalanceInterval = RebalanceEvery
            ?? ClusterShardingSettings.Create(system).TuningParameters.RebalanceInterval;
    }

    public Task<IActorRef> AllocateShard(
        IActorRef requester,
        string shardId,
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations
    ) => Task.FromResult(ShardSpread.ChooseNode(Shares(currentShardAllocations), shardId).Region);

    public Task<IImmutableSet<string>> Rebalance(
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations,
        IImmutableSet<string> rebalanceInProgress
    )
    {
        homes?.Record(
            [
                .. currentShardAllocations.SelectMany(a =>
                    IncarnationOf(a.Key) is { } incarnation ? a.Value.Select(shard => (shard, incarnation)) : []
                ),
            ],
            snapshot()
        );
        // Every region must acknowledge a move, so an unreachable node would stall the shard that is moving.
        var mustWait = rebalanceInProgress.Count > 0 || !_cluster!.State.Unreachable.IsEmpty;
        return Task.FromResult<IImmutableSet<string>>(
            mustWait
                ? ImmutableHashSet<string>.Empty
                : ShardSpread.ShardsToMove(Shares(currentShardAllocations), _rebalanceInterval, time.GetUtcNow())
        );
    }

    /// <summary>
    /// Returns the incarnation of a region's node; null if the node is so new that the membership snapshot lacks it.
    /// </summary>
    private Incarnation? IncarnationOf(IActorRef region)
    {
        var address = (region.Path.Address.HasLocalScope ? _cluster!.SelfAddress : region.Path.Address).ToString();
        return snapshot().Incarnations.LastOrDefault(row => row.Address == address);
    }

    private List<ShardShare> Shares(IImmutableDictionary<IActorRef, IImmutableList<string>> allocations)
    {
        var pins = (homes is null ? [] : snapshot().Live.Options.Pins).ToLookup(
            pin => pin.Value,
            pin => pin.Key,
            StringComparer.OrdinalIgnoreCase
        );
        var shares = new List<ShardShare>();
        var lastResort = new List<ShardShare>();
        foreach (var (region, shards) in allocations)
        {
            var node = IncarnationOf(region);
            // A member without a row in the membership table may be writing to another copy of the database. Like a
            // downed member, it gets shards only if there is no other node.
            var isDownedOrUnknown = node is null or { State: IncarnationState.Down };
            (isDownedOrUnknown ? lastResort : shares).Add(
                new ShardShare(region, [.. shards], node?.Capacity ?? 1, node?.FreeBy)
                {
                    Pinned = [.. pins[node?.Name ?? ""]],
                }
            );
        }
        return shares.Count > 0 ? shares : lastResort;
    }
}
