using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.ChatRooms;

/// <summary>The shard region that hosts the actors of chat rooms.</summary>
internal static class ChatRoomRegion
{
    /// <summary>The name of the entity type.</summary>
    public const string TypeName = "room";

    /// <summary>The number of shards. It must be the same on all nodes, for the whole lifetime of a cluster.</summary>
    public const int Shards = LiveOptions.RoomShards;

    private static readonly HashCodeMessageExtractor s_extractor = HashCodeMessageExtractor.Create(Shards, message =>
        (message as IEntityMessage)?.Key
    );

    public static bool Has(string key) => RoomKey.KindOf(key) is RoomKind.Public or RoomKind.Private or RoomKind.Direct;

    public static string ShardOf(string room) => s_extractor.ShardId(room, null);

    /// <summary>
    /// Starts this node's region, or its proxy if the node lacks the role. Call it once the node is a member.
    /// </summary>
    public static Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        CallLimits settings,
        RoomActorSetup actorSetup,
        IShardAllocationStrategy? placement = null
    ) =>
        ShardRegions.StartAsync(
            system,
            plan,
            room => ChatRoomActor.PropsOf(room, actorSetup),
            s_extractor,
            settings.PassivateAfter,
            StopEntity.Instance,
            placement
        );
}
