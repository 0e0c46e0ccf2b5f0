using ActorCluster.Controller;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>Registers the services that applications call.</summary>
public static class ClusterServices
{
    /// <summary>
    /// Adds the services of the actor system that <c>AddAkka</c> creates:
    /// <see cref="IEntities{TState, TCommand, TEvent}"/>, <see cref="IEffects"/>, <see cref="IJobs"/>,
    /// <see cref="IControllers"/> and <see cref="IDrains"/>. If the application has the package ActorCluster.Core, it
    /// also adds that package's, such as <c>IChatRooms</c>. The gateway's <c>AddClusterGateway</c> includes it.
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

        services
            .AddClusterRuntime()
            .AddSingleton(provider => NodeOf(provider).Get<OptionsFeature>())
            .AddSingleton(provider => provider.GetRequiredService<OptionsFeature>().Options)
            .AddSingleton(provider => NodeOf(provider).Membership)
            .AddSingleton(provider => provider.GetRequiredService<NodeState>().Meters)
            .AddSingleton(provider => new ClusterDatabase(provider.GetRequiredService<NodeState>().Store))
            .AddSingleton<PublicAddress>();
        foreach (var module in ModuleList.Installed.All)
            module.AddServices(services, NodeOf);
        return services.AddHostedService<NodeLifecycle>();
    }

    private static ClusterNode NodeOf(IServiceProvider provider) =>
        NodeModules.Of(provider.GetRequiredService<AkkaConfigurationBuilder>());

    /// <summary>Connects the node to the start and stop of the .NET host.</summary>
    private sealed class NodeLifecycle(AkkaConfigurationBuilder akka, IServiceProvider services) : HostLifecycle
    {
        private readonly ClusterNode _node = NodeModules.Of(akka);
        private readonly WebServerFirst _startOrder = new(services);

        /// <summary>
        /// Runs after the application has finished configuring the actor system, and before that system is created.
        /// </summary>
        public override Task StartingAsync(CancellationToken cancellationToken)
        {
            services
                .GetRequiredService<PublicAddress>()
                .Set(services.GetRequiredService<OptionsFeature>().Options.PublicUri);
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
