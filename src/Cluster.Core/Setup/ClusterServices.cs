using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Controller;
using ActorCluster.Controllers;
using ActorCluster.Diagnostics;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.History;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Presence;
using ActorCluster.Reports;
using ActorCluster.Rooms;
using ActorCluster.Sessions;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>Registers the services that applications call.</summary>
public static class ClusterServices
{
    /// <summary>
    /// Adds <see cref="IChatRooms"/>, <see cref="IConferences"/>, <see cref="IPresence"/>, <see cref="IControllers"/>,
    /// <see cref="IJobs"/>, <see cref="IClientSessions"/>, <see cref="IUserData"/>, <see cref="IDrains"/>,
    /// <see cref="IEffects"/>, <see cref="IChatHistory"/>, <see cref="IRoomTransfers"/> and
    /// <see cref="IEntities{TState, TCommand, TEvent}"/> for the
    /// actor system that <c>AddAkka</c> creates. The gateway's <c>AddClusterGateway</c> includes it.
    /// </summary>
    /// <remarks>
    /// With <see cref="ClusterNodeExtensions.WithClusterNode"/> the host then starts its web server before the actor
    /// system, so that health checks are answered while the node waits for the database or for other nodes.
    /// </remarks>
    public static IServiceCollection AddClusterServices(this IServiceCollection services)
    {
        ArgumentNullException.ThrowIfNull(services);
        PackageVersions.Verify();
        if (services.Any(service => service.ServiceType == typeof(OptionsFeature)))
            return services;

        services.AddClusterRuntime();
        services
            .AddFeature<OptionsFeature>()
            .AddFeature<MembershipFeature>()
            .AddFeature<RoomsFeature>()
            .AddFeature<ChatHostFeature>()
            .AddFeature<JobsFeature>()
            .AddFeature<DiagnosticsFeature>()
            .AddFeature<AdminFeature>()
            .AddFeature<EntityKindsFeature>()
            .AddFeature<EffectsFeature>();
        services.AddSingleton<IEffects, TransactionOutbox>();
        services.AddSingleton(typeof(IEntities<,,>), typeof(EntityClient<,,>));
        services.AddSingleton(provider => provider.GetRequiredService<NodeState>().Meters);
        services.AddSingleton(provider => new ClusterDatabase(provider.Node().Store));
        services.AddSingleton<PublicAddress>();
        AddRooms(services);
        AddMedia(services);
        AddOperations(services);
        services.AddHostedService<NodeLifecycle>();
        return services;
    }

    private static void AddRooms(IServiceCollection services) =>
        services
            .AddSingleton<IChatHost>(provider => provider.GetRequiredService<ChatHostFeature>().Host)
            .AddSingleton<IRoomFiles>(provider => provider.GetRequiredService<RoomsFeature>().Journal.Files)
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<MessageFilters>(provider, provider.Options().Limits.FilterTimeout)
            )
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<UserLookup>(provider, provider.Options().Limits.DirectoryTimeout)
            )
            .AddSingleton(provider => new GuestLinks(
                () => provider.GetRequiredService<IGatewayNode>().Secrets,
                provider.GetService<TimeProvider>() ?? TimeProvider.System
            ))
            .AddSingleton<IChatRooms, ChatRoomClient>()
            .AddFeature<ReportsFeature>()
            .AddSingleton<IReports, ReportClient>()
            .AddSingleton<IConferences, ConferenceClient>()
            .AddSingleton<IPresence, PresenceClient>()
            .AddSingleton<IClientSessions>(provider => new ClientSessions(
                provider.Node(),
                provider.Options().Limits.AskTimeout
            ));

    private static void AddMedia(IServiceCollection services)
    {
        // The application may register its own media server.
        services.TryAddSingleton<IMediaServer>(provider => new JanusMediaServer(
            provider.Options().Media,
            Path.Combine(provider.Options().Data, provider.Node().Name),
            provider.GetRequiredService<ILogger<IMediaServer>>()
        ));
        services.AddSingleton<IMediaRooms>(provider =>
        {
            var options = provider.Options();
            var rules = PlacementRules.Of(
                options.Placement.Policy,
                options.Placement.Links,
                options.HostList,
                provider.GetService<IPlacementPolicy>()
            );
            // In CAMServer, the order of the hosts decides between equal servers.
            var ties = options.Import.CamIni.Length > 0 ? null : Random.Shared;
            return new MediaRooms(provider.Node().Store, rules, ties, TimeProvider.System);
        });
        services.AddSingleton<IConferencePlacement, ConferencePlacement>();
        services.AddSingleton<IMediaCalls>(provider =>
        {
            var host = provider.GetRequiredService<ChatHostFeature>().Host;
            return new MediaCaller(provider.Node(), provider.Options().Media, host, host.Tell, TimeProvider.System);
        });
    }

    private static void AddOperations(IServiceCollection services) =>
        services
            .AddSingleton<IJobs>(provider => provider.GetRequiredService<JobClient>())
            .AddSingleton<IDelayedJobs>(provider => provider.GetRequiredService<JobClient>())
            .AddSingleton(provider => new JobClient(
                provider.Node(),
                provider.GetRequiredService<JobsFeature>().Intake,
                provider.Options().Limits.AskTimeout,
                provider.GetRequiredService<ILogger<JobClient>>()
            ))
            .AddSingleton<IGatewayNode>(provider =>
                ActivatorUtilities.CreateInstance<GatewayNode>(provider, provider.Options())
            )
            .AddSingleton(provider => new AdminSources(
                provider.Node(),
                provider.GetRequiredService<ControllerRegistry>(),
                provider.GetRequiredService<DiagnosticsFeature>(),
                ZoneLinks.Parse(provider.Options().Placement.Links)!,
                provider.Options(),
                provider.Options().Description
            ))
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<AdminActions>(
                    provider,
                    provider.GetRequiredService<ChatHostFeature>().Host
                )
            )
            .AddSingleton<Audit>()
            .AddFeature<HistoryFeature>()
            .AddFeature<FeedFeature>()
            .AddSingleton<IChatHistory, HistoryClient>()
            .AddSingleton<IRoomTransfers, TransferClient>()
            .AddSingleton<UserDataClient>()
            .AddSingleton<IUserData>(provider => provider.GetRequiredService<UserDataClient>())
            .TryAddSingleton<IOperator, Operator>();

    private static IServiceCollection AddFeature<T>(this IServiceCollection services)
        where T : NodeFeature =>
        services.AddSingleton(provider =>
            CoreFeatures.Of(provider.GetRequiredService<AkkaConfigurationBuilder>()).Get<T>()
        );

    private static NodeState Node(this IServiceProvider provider) => provider.GetRequiredService<NodeState>();

    private static ClusterOptions Options(this IServiceProvider provider) =>
        provider.GetRequiredService<OptionsFeature>().Options;

    /// <summary>Connects the node to the start and stop of the .NET host.</summary>
    private sealed class NodeLifecycle(AkkaConfigurationBuilder akka, IServiceProvider services) : HostLifecycle
    {
        private readonly ClusterNode _node = CoreFeatures.Of(akka);
        private readonly WebServerFirst _startOrder = new(services);

        /// <summary>
        /// Runs after the application has finished configuring the actor system, and before that system is created.
        /// </summary>
        public override Task StartingAsync(CancellationToken cancellationToken)
        {
            services.GetRequiredService<PublicAddress>().Set(services.Options().PublicUri);
            if (!_node.State.OwnsCluster)
                return Task.CompletedTask;
            AkkaConflicts.Resolve(akka);
            return _startOrder.StartingAsync(cancellationToken);
        }

        public override Task StartedAsync(CancellationToken cancellationToken) =>
            _startOrder.StartedAsync(cancellationToken);

        /// <summary>Sends clients to other nodes before the web server waits for their connections to end.</summary>
        public override Task StoppingAsync(CancellationToken cancellationToken) => _node.Stages.StopServingAsync();
    }
}
