using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Controller;
using ActorCluster.Controllers;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Sessions;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>What programs call, as services of their host.</summary>
public static class ClusterServices
{
    /// <summary>
    /// Adds <see cref="IChatRooms"/>, <see cref="IConferences"/>, <see cref="IPresence"/>, <see cref="IControllers"/>, <see cref="IJobs"/>,
    /// <see cref="IClientSessions"/> and <see cref="IDrains"/> for the node that <c>AddAkka</c> makes with
    /// <see cref="ClusterNodeExtensions.WithClusterNode"/>. The gateway's
    /// <c>AddClusterGateway</c> does it too.
    /// </summary>
    /// <remarks>
    /// The host then starts its web server before the actor system, so that health checks are answered while the node still waits for the store
    /// or for others.
    /// </remarks>
    public static IServiceCollection AddClusterServices(this IServiceCollection services)
    {
        if (services.Any(s => s.ServiceType == typeof(ClusterNode))) return services;
        services.AddSingleton(provider => ClusterNode.Of(provider.GetRequiredService<AkkaConfigurationBuilder>()));
        services.AddSingleton<INodeView>(provider => provider.GetRequiredService<ClusterNode>());
        services.AddSingleton<IGatewayNode, GatewayNode>();
        services.AddSingleton<IChatHost>(provider => provider.GetRequiredService<ClusterNode>().Chat);
        services.AddSingleton<IRoomFiles>(provider => provider.GetRequiredService<ClusterNode>().Files);
        services.AddSingleton<IChatRooms, ChatRoomClient>();
        services.AddSingleton<IConferences, ConferenceClient>();
        services.AddSingleton<IPresence, PresenceClient>();
        services.AddSingleton<IControllers, ControllerClient>();
        services.AddSingleton<IDrains>(provider => new Drains(provider.GetRequiredService<ClusterNode>(), TimeProvider.System));
        services.AddSingleton<IClientSessions, ClientSessions>();
        services.AddSingleton<IJobs, JobClient>();
        services.AddSingleton<Audit>().AddSingleton<Actions>().TryAddSingleton<IOperator, Operator>();
        services.AddSingleton(provider => provider.GetRequiredService<ClusterNode>().Duties.Meters);
        services.TryAddSingleton<IMediaServer>(MediaServer); // A program may bring its own.
        services.AddSingleton<IMediaRooms>(provider =>
        {
            var node = provider.GetRequiredService<ClusterNode>();
            var (options, own) = (node.Options.Placement, provider.GetService<IPlacementPolicy>());
            return new MediaRooms(node.Store, PlacementRules.Of(options.Policy, options.Links, node.Options.HostList, own), Random.Shared, TimeProvider.System);
        });
        services.AddSingleton<IConferencePlacement, ConferencePlacement>();
        services.AddSingleton<IMediaCalls>(provider => new MediaCaller(provider.GetRequiredService<ClusterNode>(), provider.GetRequiredService<IChatHost>(), TimeProvider.System));
        services.AddHostedService<WebServerFirst>();
        services.AddHostedService<NodeLifecycle>();
        return services;
    }

    private static JanusMediaServer MediaServer(IServiceProvider provider)
    {
        var options = provider.GetRequiredService<ClusterNode>().Options;
        return new JanusMediaServer(options.Media, Path.Combine(options.Data, options.Node.Name), provider.GetRequiredService<ILoggerFactory>().CreateLogger<IMediaServer>());
    }

    private sealed class NodeLifecycle(ClusterNode node, AkkaConfigurationBuilder akka) : HostLifecycle
    {
        /// <summary>The application has added all that it wants to the actor system, which does not exist yet.</summary>
        public override Task StartingAsync(CancellationToken cancellationToken)
        {
            node.Doubts.AddRange(AkkaNeighbours.Settle(akka));
            return Task.CompletedTask;
        }

        /// <summary>Sends clients elsewhere before the web server waits for their connections to end.</summary>
        public override Task StoppingAsync(CancellationToken cancellationToken) => node.StopServingAsync();
    }
}
