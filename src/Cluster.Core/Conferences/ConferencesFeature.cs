using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Placement;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

[assembly: Module<ConferencesFeature>]

namespace ActorCluster.Conferences;

/// <summary>Starts the conferences' shard region, and hosts media rooms if this node has a media server.</summary>
internal sealed class ConferencesFeature(NodeState node, RoomServices rooms, EntityHost entities)
    : RoomKindFeature(node, rooms, ConferenceRegion.TypeName),
        IModule
{
    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("placement", 1, store => PlacementSchema.Statements(store)),
        new("placement", 2, store => PlacementSchema.ForRelays(store)),
    ];

    private volatile MediaKeeper? _mediaKeeper;

    public static IReadOnlyList<WireType> WireTypes => MediaCallWire.Types;

    protected override string ProbeKey => ConferenceKey.Of(Node.Name);

    public static IReadOnlyList<(string Name, Type Type)> Sections =>
        [("Media", typeof(MediaOptions)), ("Placement", typeof(PlacementOptions))];

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        [
            .. ValidateMediaAddress(options),
            .. options.Placement.Validate(),
            .. MediaOptionsValidator.FindErrors(options.Media),
        ];

    public static void AddServices(IServiceCollection services)
    {
        // The application may register its own media server.
        services.TryAddSingleton<IMediaServer>(provider =>
        {
            var options = provider.GetRequiredService<ClusterOptions>();
            return new JanusMediaServer(
                options.Media,
                Path.Combine(options.Data, options.Node.Name),
                provider.GetRequiredService<ILogger<IMediaServer>>()
            );
        });
        services.AddSingleton<IMediaRooms>(provider =>
        {
            var options = provider.GetRequiredService<ClusterOptions>();
            var rules = PlacementRules.Of(
                options.Placement.Policy,
                options.Placement.Links,
                options.HostList,
                provider.GetService<IPlacementPolicy>()
            );

            // In CAMServer, the order of the hosts decides between equal servers.
            var ties = options.Import.CamIni.Length > 0 ? null : Random.Shared;
            return new MediaRooms(provider.GetRequiredService<NodeState>().Store, rules, ties, TimeProvider.System);
        });
        services.AddSingleton<IConferencePlacement, ConferencePlacement>();
        services.AddSingleton<IMediaCalls>(provider => new MediaCaller(
            provider.GetRequiredService<NodeState>(),
            provider.GetRequiredService<ClusterOptions>().Media,
            provider.GetRequiredService<IRoomHost>(),
            provider.GetRequiredService<EntityHostFeature>().Host.Regions.Tell,
            TimeProvider.System
        ));
    }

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
        var peers = new RelayPeers(Node, membership.Self.Id, entities.Regions.Tell, log);
        var keeper = _mediaKeeper = new MediaKeeper(
            server,
            placement,
            Rooms.Host,
            entities.Regions.Tell,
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

    private static IEnumerable<string> ValidateMediaAddress(ClusterOptions options)
    {
        var node = options.Node;
        // DisableLan normally requires a public media address. The exception is a node whose client URL came from an
        // imported host list (IsListed) and is a LAN address or a host name. Its clients are taken to be in the LAN,
        // where they can reach a LAN media address too.
        var servesLan =
            node.IsListed
            && Uri.TryCreate(node.Clients, UriKind.Absolute, out var url)
            && (LanAddress.IsLocal(url.IdnHost) || url.HostNameType == UriHostNameType.Dns);
        var needsPublicAddress = node.DisableLan && !servesLan && options.Media.IsOn;
        if (
            needsPublicAddress
            && (options.Media.PublicAddress.Length == 0 || LanAddress.IsLocal(options.Media.PublicAddress))
        )
            yield return $"Cluster:Media:PublicAddress is '{options.Media.PublicAddress}', "
                + "so media would announce a LAN address; give a public one, or set Cluster:Node:DisableLan to false.";
    }
}
