using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorCluster.Tests.Rooms;

/// <summary>Puts all rooms on the node that the test names, and moves them when it names another one.</summary>
internal sealed class ChosenNode : IShardAllocationStrategy
{
    /// <summary>Null: the one that founded.</summary>
    public volatile RoomNode? Node;

    public Task<IActorRef> AllocateShard(
        IActorRef requester,
        string shardId,
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations
    ) => Task.FromResult(currentShardAllocations.Keys.FirstOrDefault(IsChosen) ?? requester);

    public Task<IImmutableSet<string>> Rebalance(
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations,
        IImmutableSet<string> rebalanceInProgress
    )
    {
        IImmutableSet<string> elsewhere = currentShardAllocations.Keys.Any(IsChosen)
            ? currentShardAllocations
                .Where(r => !IsChosen(r.Key))
                .SelectMany(r => r.Value)
                .Except(rebalanceInProgress)
                .ToImmutableHashSet()
            : ImmutableHashSet<string>.Empty;
        return Task.FromResult(elsewhere);
    }

    /// <summary>
    /// The coordinator's own region has an address without host and port, and the coordinator stays where the cluster
    /// was founded.
    /// </summary>
    private bool IsChosen(IActorRef region) =>
        region.Path.Address.HasGlobalScope
            ? Node is { } node && region.Path.Address == Cluster.Get(node.System).SelfAddress
            : Node is null;
}
