using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Placement;
using ActorCluster.Rooms;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Conferences;

/// <summary>Starts the conferences' shard region, and hosts media rooms if this node has a media server.</summary>
/// <param name="node">This node's state.</param>
/// <param name="rooms">The services that all kinds of rooms share.</param>
/// <param name="tell">Sends a one-way message to a room.</param>
internal sealed class ConferencesFeature(NodeState node, RoomServices rooms, Action<IEntityMessage> tell)
    : RoomKindFeature(node, rooms, ConferenceRegion.TypeName)
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("placement", 1, store => PlacementSchema.Statements(store)),
        new("placement", 2, store => PlacementSchema.ForRelays(store)),
    ];

    private volatile MediaKeeper? _mediaKeeper;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IReadOnlyList<WireType> WireTypes => MediaCallWire.Types;

    protected override string ProbeKey => ConferenceKey.Of(Node.Name);

    public override IRoomRules? NewRules(string key) => ConferenceKey.Is(key) ? new Conference() : null;

    public override Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        if (
            Plan is not null
            && context.Services.GetService<IMediaServer>() is { } server and not JanusMediaServer { IsOn: false }
            && context.Services.GetService<IMediaRooms>() is { } placement
        )
        {
            ServeMedia(context, membership, server, placement);
        }
        return Task.CompletedTask;
    }

    /// <summary>Moves this node's media rooms to other nodes.</summary>
    public override Task StopServingAsync() => _mediaKeeper?.LeaveAsync() ?? Task.CompletedTask;

    protected override Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan)
    {
        // An application that does not call AddClusterServices has no media placement.
        var media = context.Services.GetService<IMediaRooms>() is { } placement
            ? new ConferenceMedia(placement, incarnationId => Node.AddressOf(incarnationId) is not null)
            : null;
        return ConferenceRegion.StartAsync(
            context.System,
            plan,
            Rooms.Settings,
            Rooms.ActorSetup,
            ShardRegions.NewPlacement(Node),
            media
        );
    }

    private void ServeMedia(NodeContext context, MembershipAgent membership, IMediaServer server, IMediaRooms placement)
    {
        var log = context.Services.GetRequiredService<ILogger<MediaKeeper>>();
        var peers = new RelayPeers(Node, membership.Self.Id, tell, log);
        var keeper = _mediaKeeper = new MediaKeeper(
            server,
            placement,
            Rooms.Host,
            tell,
            peers,
            drainDeadline: () => membership.Snapshot.Find(membership.Self.Id)?.FreeBy,
            log
        );
        MediaMetrics.Register(Node.Meters, keeper, server);
        context.System.ActorOf(Props.Create(() => new MediaKeeperActor(keeper)), MediaKeeperActor.Name);
        CoordinatedShutdown
            .Get(context.System)
            .AddTask(CoordinatedShutdown.PhaseServiceStop, "actorcluster-media-stop", async () =>
            {
                await keeper.DisposeAsync().ConfigureAwait(false);
                return Akka.Done.Instance;
            });
    }
}
