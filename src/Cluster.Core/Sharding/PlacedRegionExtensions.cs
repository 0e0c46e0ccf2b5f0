using ActorCluster.Lifecycle;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Akka.DependencyInjection;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Shard regions of a program's own that are spread as rooms are.</summary>
public static class PlacedRegionExtensions
{
    /// <summary>
    /// As <c>WithShardRegion</c> of Akka.Cluster.Hosting, but its shards are spread by <c>Cluster:Node:Capacity</c>, and leave
    /// nodes that <see cref="IDrains"/> empties. The region starts once this node is a member.
    /// </summary>
    /// <typeparam name="TKey">By which <see cref="IRequiredActor{TActor}"/> finds the region.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="typeName">Name of the entity type.</param>
    /// <param name="entityPropsFactory">Gives the props of an entity by its id.</param>
    /// <param name="messageExtractor">Finds entity and shard of a message.</param>
    /// <param name="shardOptions">Options of the region.</param>
    /// <exception cref="InvalidOperationException">Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.</exception>
    public static AkkaConfigurationBuilder WithPlacedShardRegion<TKey>(
        this AkkaConfigurationBuilder akka,
        string typeName,
        Func<ActorSystem, IActorRegistry, IDependencyResolver, Func<string, Props>> entityPropsFactory,
        IMessageExtractor messageExtractor,
        ShardOptions shardOptions
    )
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(entityPropsFactory);
        ArgumentNullException.ThrowIfNull(shardOptions);
        var node = ClusterNode.Of(akka);
        return akka.WithActors(
            async (system, registry, resolver) =>
            {
                var sharding = ClusterSharding.Get(system);
                var config = ConfigurationFactory
                    .ParseString(shardOptions.ToString())
                    .WithFallback(system.Settings.Config.GetConfig("akka.cluster.sharding"));
                var settings = ClusterShardingSettings.Create(
                    config,
                    system.Settings.Config.GetConfig(config.GetString("coordinator-singleton"))
                );
                registry.Register<TKey>(
                    shardOptions.Role is { } role && !Cluster.Get(system).SelfRoles.Contains(role)
                        ? await sharding.StartProxyAsync(typeName, role, messageExtractor).ConfigureAwait(false)
                        : await sharding
                            .StartAsync(
                                typeName,
                                entityPropsFactory(system, registry, resolver),
                                settings,
                                messageExtractor,
                                new PlacedShards(() => node.State.Snapshot, TimeProvider.System),
                                shardOptions.HandOffStopMessage ?? PoisonPill.Instance
                            )
                            .ConfigureAwait(false)
                );
            }
        );
    }
}
