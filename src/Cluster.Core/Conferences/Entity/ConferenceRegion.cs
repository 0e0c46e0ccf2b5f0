using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Conferences;

/// <summary>The shard region of <see cref="ConferenceActor"/>.</summary>
/// <remarks>
/// A conference's load falls on its media server, not on its actor, so the shards are distributed like any others.
/// </remarks>
internal static class ConferenceRegion
{
    /// <summary>The name of the sharded entity type.</summary>
    public const string TypeName = "conference";

    /// <summary>The number of shards. All nodes must agree on it, so it cannot change while a cluster runs.</summary>
    public const int Shards = 64;

    /// <summary>Starts this node's region, or its proxy if the node lacks the role.</summary>
    public static Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        CallLimits settings,
        RoomActorSetup actorSetup,
        IShardAllocationStrategy placement,
        ConferenceMedia? media
    ) =>
        ShardRegions.StartAsync(
            system,
            plan,
            room => EntitySetup.PropsOf(() => new ConferenceActor(room, actorSetup, media)),
            HashCodeMessageExtractor.Create(Shards, message => (message as IEntityMessage)?.Key),
            settings.PassivateAfter,
            StopEntity.Instance,
            placement
        );
}
