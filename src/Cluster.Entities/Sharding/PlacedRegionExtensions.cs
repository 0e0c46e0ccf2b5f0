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

/// <summary>Starts the application's own shard regions with the placement that rooms use.</summary>
public static class PlacedRegionExtensions
{
    /// <summary>
    /// Works like <c>WithShardRegion</c> of Akka.Cluster.Hosting, but spreads the shards by
    /// <c>Cluster:Node:Capacity</c>, and moves them off nodes that <see cref="IDrains"/> is draining. The region starts
    /// once this node is a member.
    /// </summary>
    /// <typeparam name="TKey">The key by which <see cref="IRequiredActor{TActor}"/> finds the region.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="typeName">The name of the entity type.</param>
    /// <param name="entityPropsFactory">Returns a function that creates an entity's props from its id.</param>
    /// <param name="messageExtractor">Extracts the entity id and shard id from a message.</param>
    /// <param name="shardOptions">The options of the region.</param>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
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
        var node = ClusterNode.GetOrAdd(akka);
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
