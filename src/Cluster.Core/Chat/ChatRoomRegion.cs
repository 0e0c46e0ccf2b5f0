using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Chat;

/// <summary>The chat rooms of a cluster, as sharded actors.</summary>
internal static class ChatRoomRegion
{
    /// <summary>Name of the entity type.</summary>
    public const string TypeName = "room";

    /// <summary>Nodes must agree on it, for as long as a cluster lives.</summary>
    public const int Shards = LiveOptions.RoomShards;

    private static readonly HashCodeMessageExtractor Extractor = HashCodeMessageExtractor.Create(Shards, message =>
        (message as IEntityMessage)?.Key
    );

    public static bool Has(string key) => RoomKey.KindOf(key) is RoomKind.Public or RoomKind.Private or RoomKind.Direct;

    public static string ShardOf(string room) => Extractor.ShardId(room, null);

    /// <summary>Starts this node's region, or its proxy where the node has not the role. Call it once the node is a member.</summary>
    public static Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        RoomSettings settings,
        RoomOwnerSetup owners,
        IShardAllocationStrategy? placement = null
    ) =>
        ShardRegions.StartAsync(
            system,
            plan,
            room => ChatRoomActor.PropsOf(room, owners),
            Extractor,
            settings.PassivateAfter,
            StopEntity.Instance,
            placement
        );
}
