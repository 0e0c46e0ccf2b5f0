using ActorCluster.Controller;
using ActorCluster.Controllers;
using ActorCluster.Lifecycle;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Hosting;

/// <summary>Adds work that runs once in the cluster.</summary>
public static class ControllerExtensions
{
    /// <summary>
    /// Runs <typeparamref name="T"/> on one node of the cluster at a time. Add it alike on all nodes, or name those that have it
    /// in <see cref="ControllerOptions.Hosts"/>.
    /// </summary>
    /// <typeparam name="T">The work; its constructor gets services of the program.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="configure">Where it runs; <c>Cluster:Controllers:NAME</c> may change it.</param>
    /// <param name="name">
    /// 1 to 64 letters, digits, '-', '_' or '.'; null: of the type, as <c>nightly-report</c> of <c>NightlyReport</c>.
    /// </param>
    /// <exception cref="InvalidOperationException">Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.</exception>
    /// <exception cref="ClusterStartException">Settings are invalid; one line for each fault.</exception>
    public static AkkaConfigurationBuilder WithController<T>(
        this AkkaConfigurationBuilder akka,
        Action<ControllerOptions>? configure = null,
        string? name = null
    )
        where T : class, IController
    {
        ArgumentNullException.ThrowIfNull(akka);
        ClusterNode
            .Of(akka)
            .Controllers.Add(
                name ?? ControllerNames.Of(typeof(T)),
                configure,
                ActivatorUtilities.GetServiceOrCreateInstance<T>
            );
        return akka;
    }
}
