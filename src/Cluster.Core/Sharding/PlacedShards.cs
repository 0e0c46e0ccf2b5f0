using System.Collections.Immutable;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorCluster.Sharding;

/// <summary>Gives a region's coordinator what <see cref="ShardSpread"/> says. Each node has one, so orders hold wherever the coordinator is.</summary>
/// <param name="snapshot">What the store says of the nodes.</param>
/// <param name="time">For deadlines. Nodes' clocks may differ by seconds.</param>
/// <param name="homes">For the region of rooms, whose shards operators see and pin.</param>
internal sealed class PlacedShards(Func<MembershipSnapshot> snapshot, TimeProvider time, ShardHomes? homes = null)
    : IActorSystemDependentAllocationStrategy
{
    private Cluster? _cluster;
    private TimeSpan _every;

    /// <summary>The region's own interval; null if it has that of the actor system.</summary>
    public TimeSpan? RebalanceEvery { get; init; }

    public void Start(ActorSystem system) =>
        (_cluster, _every) = (
            Cluster.Get(system),
            RebalanceEvery ?? ClusterShardingSettings.Create(system).TuningParameters.RebalanceInterval
        );

    public Task<IActorRef> AllocateShard(
        IActorRef requester,
        string shardId,
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations
    ) => Task.FromResult(ShardSpread.For(Shares(currentShardAllocations), shardId).Region);

    public Task<IImmutableSet<string>> Rebalance(
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations,
        IImmutableSet<string> rebalanceInProgress
    )
    {
        homes?.Saw(
            [
                .. currentShardAllocations.SelectMany(a =>
                    IncarnationOf(a.Key) is { } incarnation ? a.Value.Select(shard => (shard, incarnation)) : []
                ),
            ],
            snapshot()
        );
        return Task.FromResult<IImmutableSet<string>>(
            rebalanceInProgress.Count > 0 || !_cluster!.State.Unreachable.IsEmpty // Each region must agree to a move: one that is silent would hold up the room.
                ? ImmutableHashSet<string>.Empty
                : ShardSpread.Leaving(Shares(currentShardAllocations), _every, time.GetUtcNow())
        );
    }

    /// <summary>Null: it has just come, and the next look at the store finds it.</summary>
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
        var (shares, gone) = (new List<ShardShare>(), new List<ShardShare>());
        foreach (var (region, shards) in allocations)
        {
            var node = IncarnationOf(region);
            // A member without a row may be writing to a copy of the database.
            (node is null or { State: IncarnationState.Down } ? gone : shares).Add(
                new ShardShare(region, [.. shards], node?.Capacity ?? 1, node?.FreeBy)
                {
                    Pinned = [.. pins[node?.Name ?? ""]],
                }
            );
        }
        return shares.Count > 0 ? shares : gone;
    }
}
