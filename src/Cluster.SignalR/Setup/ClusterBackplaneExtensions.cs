using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.DependencyInjection;
using Akka.Hosting;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>
/// Scales SignalR out over an Akka.NET cluster. An application calls both <see cref="AddClusterBackplane"/> and
/// <see cref="WithClusterBackplane"/>.
/// </summary>
public static class ClusterBackplaneExtensions
{
    private const string BlazorHub = "Microsoft.AspNetCore.Components.Server.ComponentHub";

    /// <summary>
    /// Lets the application's hubs reach the clients of other nodes, and adds <see cref="IHubDirectory{THub}"/>.
    /// </summary>
    /// <remarks>
    /// Blazor's hub stays local, as with <see cref="AddLocalHub{THub}"/>: a circuit never leaves its node. A send, a
    /// group change or a closing for an unknown connection id returns at once. If that connection exists on a node that
    /// has been silent since the client connected, the call takes effect when that node is back. Before this node has
    /// joined the cluster, only sends that are awaited one after the other keep their order.
    /// </remarks>
    /// <param name="signalR">The result of <c>AddSignalR()</c>.</param>
    /// <param name="configure">Changes the limits.</param>
    public static ISignalRServerBuilder AddClusterBackplane(
        this ISignalRServerBuilder signalR,
        Action<ClusterBackplaneOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(signalR);
        var services = signalR.Services;
        if (configure is not null)
            services.Configure(configure);
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IValidateOptions<ClusterBackplaneOptions>, OptionsCheck>()
        );
        // The leases between nodes (see Link) must expire in real time, so ignore any TimeProvider that the application
        // has registered.
        services.TryAddSingleton(provider => new Backplane(
            provider.GetRequiredService<IOptions<ClusterBackplaneOptions>>(),
            provider.GetRequiredService<ILoggerFactory>(),
            TimeProvider.System
        ));
        services.AddSingleton(typeof(HubLifetimeManager<>), typeof(ClusterHubLifetimeManager<>));
        services.AddSingleton(typeof(HubConnectionHandler<>), typeof(JoinedConnectionHandler<>));
        services.TryAddSingleton(typeof(IHubDirectory<>), typeof(HubDirectory<>));
        services.AddHostedService<StartCheck>();
        if (typeof(CircuitOptions).Assembly.GetType(BlazorHub) is { } blazor)
            KeepLocal(services, blazor);
        return signalR;
    }

    /// <summary>
    /// Leaves a hub out of the backplane. It serves clients whether or not the node has joined, its messages reach only
    /// this node's clients, and <see cref="IHubDirectory{THub}"/> does not list them.
    /// </summary>
    /// <param name="signalR">
    /// The result of <c>AddSignalR()</c>, before or after <see cref="AddClusterBackplane"/>.
    /// </param>
    public static ISignalRServerBuilder AddLocalHub<THub>(this ISignalRServerBuilder signalR)
        where THub : Hub
    {
        ArgumentNullException.ThrowIfNull(signalR);
        KeepLocal(signalR.Services, typeof(THub));
        return signalR;
    }

    /// <summary>Runs the backplane on this node. Cluster members that do not call this are not affected.</summary>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, which also has <c>WithClustering</c> or <c>WithClusterNode</c>.
    /// </param>
    public static AkkaConfigurationBuilder WithClusterBackplane(this AkkaConfigurationBuilder akka)
    {
        ArgumentNullException.ThrowIfNull(akka);
        return akka.AddHocon(FrameSerializer.Hocon, HoconAddMode.Append)
            .WithActors((system, _, resolver) => Start((ExtendedActorSystem)system, resolver));
    }

    /// <summary>
    /// Registers SignalR's default lifetime manager for one hub. The container prefers a closed generic service to an
    /// open one, regardless of the order of registration.
    /// </summary>
    private static void KeepLocal(IServiceCollection services, Type hub) =>
        services.TryAddSingleton(
            typeof(HubLifetimeManager<>).MakeGenericType(hub),
            typeof(DefaultHubLifetimeManager<>).MakeGenericType(hub)
        );

    private static void Start(ExtendedActorSystem system, IDependencyResolver resolver)
    {
        var backplane = resolver.GetService<Backplane>()
            ?? throw new InvalidOperationException(
                "WithClusterBackplane() needs SignalR: call AddSignalR().AddClusterBackplane()."
            );
        if (system.Provider is not IClusterActorRefProvider)
            throw new InvalidOperationException(
                "WithClusterBackplane() needs a cluster: call WithClustering or WithClusterNode too."
            );
        if (backplane.IsAttached)
            return;
        backplane.IsAttached = true;
        // The actor knows better reasons, but it can take seconds to start: it waits for the cluster extension.
        backplane.Readiness.SetNotReadyReason(Readiness.NotJoined);
        system.SystemActorOf(
            Props.Create(() => new BackplaneActor(backplane)).WithDeploy(Deploy.Local),
            BackplaneActor.Name
        );
        CoordinatedShutdown
            .Get(system)
            .AddTask(CoordinatedShutdown.PhaseServiceRequestsDone, BackplaneActor.Name, async () =>
            {
                await backplane.LeaveAsync().ConfigureAwait(false);
                return Done.Instance;
            });
    }
}
