using ActorCluster.Hosting;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;

namespace ActorCluster.Sharding;

/// <summary>Configures and starts ActorCluster's shard regions.</summary>
internal static class ShardRegions
{
    private static readonly string s_serializerType =
        $"{typeof(StableShardingSerializer).FullName}, {typeof(ShardRegions).Assembly.GetName().Name}";

    /// <summary>
    /// The sharding settings that differ from Akka's defaults. They are set for the whole actor system, because Akka
    /// does not read several of them per region.
    /// </summary>
    public static Config Tuning { get; } =
        ConfigurationFactory.ParseString(
            $$"""
            akka.actor.serializers.akka-sharding = "{{s_serializerType}}"
            akka.cluster.sharding {
              # The application's regions share the replicator, which keeps nothing on disk. So their remembered
              # entities are stored in the journal.
              remember-entities-store = eventsourced
              # Retry quickly, so that a new node or a coordinator that has moved does not wait long.
              retry-interval = 190 ms
              coordinator-failure-backoff = 500 ms
              waiting-for-state-timeout = 1 s
              updating-state-timeout = 1 s
              handoff-timeout = 10 s
              rebalance-interval = 2 s
              # By default up to five nodes must all acknowledge a new shard's location, so one unresponsive node
              # would block every allocation.
              coordinator-state { write-majority-plus = 0, read-majority-plus = 0 }
              distributed-data {
                majority-min-cap = 2
                notify-subscribers-interval = 90 ms
                # If the coordinator and the nodes with its latest entries fail together, the others know only
                # what gossip has brought them.
                gossip-interval = 500 ms
              }
            }
            akka.cluster.singleton.hand-over-retry-interval = 190 ms
            """
        );

    /// <summary>All settings of sharding, to be used as a fallback for the application's.</summary>
    public static Config Config { get; } =
        Tuning
            .WithFallback(ClusterSharding.DefaultConfig())
            .WithFallback(DistributedData.DefaultConfig())
            .WithFallback(ClusterSingleton.DefaultConfig());

    /// <summary>
    /// The settings for an existing cluster. Retries are slower there, because Akka.NET logs a warning for each, and
    /// the application's split-brain resolver may take a minute.
    /// </summary>
    private static readonly Config s_existingClusterConfig = ConfigurationFactory
        .ParseString("retry-interval = 500 ms")
        .WithFallback(Config.GetConfig("akka.cluster.sharding"));

    /// <summary>Starts a region, or its proxy if this node lacks the region's role.</summary>
    public static async Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        Func<string, Props> props,
        IMessageExtractor extractor,
        TimeSpan passivateAfter,
        object stopMessage,
        IShardAllocationStrategy? placement
    )
    {
        var sharding = ClusterSharding.Get(system);
        if (plan.Role is not null && !Cluster.Get(system).SelfRoles.Contains(plan.Role))
            return await sharding.StartProxyAsync(plan.Name, plan.Role, extractor).ConfigureAwait(false);

        var settings = SettingsOf(system, plan.IsInExistingCluster)
            .WithStateStoreMode(StateStoreMode.DData)
            .WithRememberEntities(false)
            .WithPassivateIdleAfter(passivateAfter);
        if (plan.Role is not null)
            settings = settings.WithRole(plan.Role);
        placement ??= new PlacedShards(() => MembershipSnapshot.Empty, TimeProvider.System);
        return await sharding
            .StartAsync(plan.Name, props, settings, extractor, placement, stopMessage)
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Creates the strategy that spreads the shards of one of ActorCluster's regions over the cluster.
    /// </summary>
    public static PlacedShards NewPlacement(NodeState node, ShardHomes? homes = null) =>
        new(() => node.Snapshot, TimeProvider.System, homes)
        {
            RebalanceEvery = node.OwnsCluster ? null : Tuning.GetTimeSpan("akka.cluster.sharding.rebalance-interval"),
        };

    /// <summary>Checks that the application does not already use the region's name.</summary>
    /// <exception cref="ClusterStartException">
    /// The application has started a region or a proxy of the same name.
    /// </exception>
    public static void ExpectUnused(ActorSystem system, RegionPlan plan)
    {
        var sharding = ClusterSharding.Get(system);
        if (sharding.ShardTypeNames.Contains(plan.Name) || HasProxy(sharding, plan.Name))
            throw new ClusterStartException(
                $"The application has a shard region named '{plan.Name}', which ActorCluster needs. Rename that region."
            );
    }

    private static bool HasProxy(ClusterSharding sharding, string name)
    {
        try
        {
            return sharding.ShardRegionProxy(name) is not null;
        }
        catch (ArgumentException)
        {
            return false; // Akka.NET has no method that tests for a proxy without throwing.
        }
    }

    private static ClusterShardingSettings SettingsOf(ActorSystem system, bool isInExistingCluster) =>
        isInExistingCluster
            ? ClusterShardingSettings.Create(s_existingClusterConfig, Config.GetConfig("akka.cluster.singleton"))
            : ClusterShardingSettings.Create(system);
}
