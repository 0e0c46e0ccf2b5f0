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

/// <summary>Conferences, and this node's media server if it has one.</summary>
/// <param name="node">The node's state.</param>
/// <param name="rooms">What all kinds of rooms share.</param>
/// <param name="tell">Sends a room a message that is not answered.</param>
internal sealed class ConferencesFeature(NodeState node, RoomServices rooms, Action<IEntityMessage> tell)
    : RoomKindFeature(node, rooms, ConferenceRegion.TypeName)
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("placement", 1, store => PlacementSchema.Statements(store)),
        new("placement", 2, store => PlacementSchema.ForRelays(store)),
    ];

    private volatile MediaKeeper? _media;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IReadOnlyList<WireType> WireTypes => MediaCallWire.Types;

    protected override string ProbeKey => ConferenceKey.Of(Node.Name);

    public override IRoomRules? NewRules(string key) => ConferenceKey.Is(key) ? new Conference() : null;

    public override Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        if (
            Plan is not null
            && context.Services.GetService<IMediaServer>() is { } server and not JanusMediaServer { IsOn: false }
            && context.Services.GetService<IMediaRooms>() is { } places
        )
        {
            ServeMedia(context, membership, server, places);
        }
        return Task.CompletedTask;
    }

    /// <summary>Moves its media rooms to other nodes.</summary>
    public override Task StopServingAsync() => _media?.LeaveAsync() ?? Task.CompletedTask;

    protected override Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan)
    {
        // There is none in an application without AddClusterServices.
        var media = context.Services.GetService<IMediaRooms>() is { } places
            ? new ConferenceMedia(places, life => Node.AddressOf(life) is not null)
            : null;
        return ConferenceRegion.StartAsync(
            context.System,
            plan,
            Rooms.Settings,
            Rooms.Owners,
            ShardRegions.NewPlacement(Node),
            media
        );
    }

    private void ServeMedia(NodeContext context, MembershipAgent membership, IMediaServer server, IMediaRooms places)
    {
        var log = context.Services.GetRequiredService<ILogger<MediaKeeper>>();
        var peers = new RelayPeers(Node, membership.Self.Id, tell, log);
        var keeper = _media = new MediaKeeper(
            server,
            places,
            Rooms.Host,
            tell,
            peers,
            () => membership.Snapshot.Find(membership.Self.Id)?.FreeBy,
            log
        );
        MediaMetrics.Show(Node.Meters, keeper, server);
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
