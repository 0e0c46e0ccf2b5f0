using ActorCluster.Controller;
using ActorCluster.Lifecycle;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds controllers, which are work that runs on one node of the cluster at a time.</summary>
public static class ControllerExtensions
{
    /// <summary>
    /// Runs <typeparamref name="T"/> on one node of the cluster at a time. Add it in the same way on all nodes, or name
    /// the nodes that have it in <see cref="ControllerOptions.Hosts"/>.
    /// </summary>
    /// <typeparam name="T">The controller. Its constructor can take the application's services.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="configure">Sets where the controller runs. <c>Cluster:Controllers:NAME</c> overrides it.</param>
    /// <param name="name">
    /// The controller's name: 1 to 64 ASCII letters, digits, '-', '_' or '.', the first a letter or digit. Null derives
    /// the name from the type: <c>NightlyReport</c> becomes <c>nightly-report</c>.
    /// </param>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// Settings are invalid. The message has one line for each error.
    /// </exception>
    public static AkkaConfigurationBuilder WithController<T>(
        this AkkaConfigurationBuilder akka,
        Action<ControllerOptions>? configure = null,
        string? name = null
    )
        where T : class, IController
    {
        ArgumentNullException.ThrowIfNull(akka);
        ClusterNode
            .GetOrAdd(akka)
            .Controllers.Add(name ?? ControllerNames.FromType(typeof(T)), configure, scope => new ScopedController<T>(
                scope
            ));
        return akka;
    }
}
