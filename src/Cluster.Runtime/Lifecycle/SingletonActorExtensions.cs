using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.DependencyInjection;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds singleton actors, which run on one node of the cluster at a time.</summary>
public static class SingletonActorExtensions
{
    private const int BufferSizeMax = 100_000;
    private static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Runs an actor on one node at a time, as a controller. The database grants each term (one run on one node), and
    /// no term begins before the last has ended. Every node that makes this call has a proxy in its
    /// <see cref="ActorRegistry"/>, which buffers messages during a hand-over.
    /// </summary>
    /// <typeparam name="TKey">The proxy's key in the registry.</typeparam>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="name">
    /// The singleton's name: 1 to 64 ASCII letters, digits, '-', '_' or '.', the first a letter or digit. Operators see
    /// it among the controllers.
    /// </param>
    /// <param name="props">
    /// Returns the actor's props for each term. Pass <see cref="ControllerTerm.Token"/> on as a fencing token.
    /// </param>
    /// <param name="options">Null for the defaults.</param>
    /// <remarks>
    /// Delivery is at most once, as between any actors. If the database is unreachable for 3 s the actor is stopped,
    /// and if it has not stopped 1 s later the process is terminated. So the actor must not block, in a handler or in
    /// <c>PostStop</c>.
    /// <para>
    /// An actor that throws restarts in the same term. One that stops by itself, or cannot be created, gets a new term
    /// after a pause. If its node is on the losing side of a network partition but reaches the database, it keeps
    /// running until that node is downed, and the proxies on the other side buffer their messages.
    /// </para>
    /// </remarks>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// The name or the options are invalid, or there is no database to use.
    /// </exception>
    public static AkkaConfigurationBuilder WithSingletonActor<TKey>(
        this AkkaConfigurationBuilder akka,
        string name,
        Func<ControllerTerm, IDependencyResolver, Props> props,
        SingletonActorOptions? options = null
    )
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(props);
        var effectiveOptions = options ?? new SingletonActorOptions();
        ArgumentNullException.ThrowIfNull(effectiveOptions.TerminationMessage, nameof(options));
        if (effectiveOptions.BufferSize is < 0 or > BufferSizeMax)
            throw new ClusterStartException(
                $"WithSingletonActor: BufferSize of '{name}' is {effectiveOptions.BufferSize}; "
                    + $"give 0 to {BufferSizeMax}."
            );

        var node = ClusterNode.GetOrAdd(akka);
        var proxy = new TaskCompletionSource<IActorRef>(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Controllers.Add(
            name,
            controller =>
            {
                controller.Hosts = effectiveOptions.Hosts;
                controller.Mode = effectiveOptions.Mode;
            },
            _ => new SingletonActorController(proxy.Task, term =>
                props(term, DependencyResolver.For(node.State.System!).Resolver)
            )
        );

        return akka.WithActors(
            (system, registry) =>
            {
                Func<SingletonProxy.Holder?> holder = () =>
                    SingletonProxy.Holder.Of(node.Controllers.RowOf(name), node.State);
                var actor = system.ActorOf(
                    Props.Create(() => new SingletonProxy(effectiveOptions, holder, false)),
                    $"actorcluster-singleton-{name}"
                );
                registry.Register<TKey>(actor);
                proxy.SetResult(actor);
                CoordinatedShutdown
                    .Get(system)
                    .AddTask(CoordinatedShutdown.PhaseServiceRequestsDone, actor.Path.Name, () =>
                        WaitUntilFlushedAsync(actor, node.State)
                    );
            }
        );
    }

    /// <summary>
    /// Adds a singleton actor that needs neither its term nor the application's services. The other overload describes
    /// the behaviour.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">
    /// The name or the options are invalid, or there is no database to use.
    /// </exception>
    public static AkkaConfigurationBuilder WithSingletonActor<TKey>(
        this AkkaConfigurationBuilder akka,
        string name,
        Props props,
        SingletonActorOptions? options = null
    )
    {
        ArgumentNullException.ThrowIfNull(props);
        return akka.WithSingletonActor<TKey>(name, (_, _) => props, options);
    }

    /// <summary>
    /// Delays a graceful shutdown, up to a timeout, until the next host has started and the proxy has forwarded its
    /// buffered messages.
    /// </summary>
    private static async Task<Akka.Done> WaitUntilFlushedAsync(IActorRef proxy, NodeState node)
    {
        var since = Stopwatch.GetTimestamp();
        while (node.End is null && node.Snapshot.Members.Count() > 1 && Stopwatch.GetElapsedTime(since) < FlushTimeout)
        {
            if (await proxy.Ask<bool>(new SingletonProxy.IsEmpty(), FlushTimeout).ConfigureAwait(false))
                break;
            await Task.Delay(TimeSpan.FromMilliseconds(50)).ConfigureAwait(false);
        }
        return Akka.Done.Instance;
    }
}
