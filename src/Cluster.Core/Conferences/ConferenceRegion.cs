using ActorCluster.Entities;
using ActorCluster.Rooms;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Conferences;

/// <summary>The conferences of a cluster, as sharded actors. What they cost is beside them, in the media servers, so these are spread like any others.</summary>
internal static class ConferenceRegion
{
    /// <summary>Name of the entity type.</summary>
    public const string TypeName = "conference";

    /// <summary>Nodes must agree on it, for as long as a cluster lives.</summary>
    public const int Shards = 64;

    /// <summary>Starts this node's region, or its proxy if the node lacks the role.</summary>
    public static Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        RoomSettings settings,
        RoomOwnerSetup owners,
        IShardAllocationStrategy placement,
        ConferenceMedia? media
    ) =>
        ShardRegions.StartAsync(
            system,
            plan,
            room => EntitySetup.PropsOf(() => new ConferenceActor(room, owners, media)),
            HashCodeMessageExtractor.Create(Shards, message => (message as IEntityMessage)?.Key),
            settings.PassivateAfter,
            StopEntity.Instance,
            placement
        );
}
