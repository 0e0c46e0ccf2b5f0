using ActorCluster.ChatRooms;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Sharding;
using Akka.Actor;

[assembly: Module<ChatFeature>]

namespace ActorCluster.ChatRooms;

/// <summary>The node feature that hosts chat rooms: public rooms, private rooms and direct conversations.</summary>
internal sealed class ChatFeature(NodeState node, RoomServices rooms)
    : RoomKindFeature(node, rooms, ChatRoomRegion.TypeName),
        IModule
{
    private static bool s_isWarm;

    protected override string ProbeKey => $"\u0001{Node.Name}";

    public override IRoomRules? NewRules(string key) =>
        ChatRoomRegion.Has(key) ? new ChatRoom(key, Rooms.Journal.Bots) : null;

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        // It compiles code, which a process needs only once. PostgreSQL also plans statements for each new connection.
        if (Plan is not null && (Node.Store.IsPostgres || !Interlocked.Exchange(ref s_isWarm, true)))
            context.WarmUps.Add(RoomWarmUp.RunAsync(context.System, ProbeKey, Rooms.Journal));
        return Task.CompletedTask;
    }

    protected override Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan)
    {
        var placement = ShardRegions.NewPlacement(Node, new ShardHomes(Node.Store, Node.Events));
        return ChatRoomRegion.StartAsync(context.System, plan, Rooms.Settings, Rooms.ActorSetup, placement);
    }
}
