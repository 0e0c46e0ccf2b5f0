using ActorCluster.Hosting;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;

namespace ActorCluster.Sharding;

/// <summary>How shard regions are set up here.</summary>
internal static class ShardRegions
{
    /// <summary>Where we differ from Akka's defaults. Akka reads several of these for the whole system only.</summary>
    public static Config Tuning { get; } =
        ConfigurationFactory.ParseString(
            $$"""
            akka.actor.serializers.akka-sharding = "{{typeof(StableShardingSerializer).FullName}}, {{typeof(ShardRegions).Assembly.GetName().Name}}"
            akka.cluster.sharding {
              # The application's regions share our replicator, which keeps nothing on disk; the journal keeps what they remember.
              remember-entities-store = eventsourced
              # What a new node or a coordinator that moved waits for is asked again soon.
              retry-interval = 190 ms
              coordinator-failure-backoff = 500 ms
              waiting-for-state-timeout = 1 s
              updating-state-timeout = 1 s
              handoff-timeout = 10 s
              rebalance-interval = 2 s
              # By default up to five nodes must all acknowledge where a new shard lives: one that is silent would stop them all.
              coordinator-state { write-majority-plus = 0, read-majority-plus = 0 }
              distributed-data {
                majority-min-cap = 2
                notify-subscribers-interval = 90 ms
                # Where the coordinator and whoever has its last entries go at the same time, the others know what they had heard by then.
                gossip-interval = 500 ms
              }
            }
            akka.cluster.singleton.hand-over-retry-interval = 190 ms
            """
        );

    /// <summary>Settings of sharding, to stand behind the program's.</summary>
    public static Config Config { get; } =
        Tuning
            .WithFallback(ClusterSharding.DefaultConfig())
            .WithFallback(DistributedData.DefaultConfig())
            .WithFallback(ClusterSingleton.DefaultConfig());

    /// <summary>Akka.NET logs a warning for each retry, and the application's resolver may take a minute.</summary>
    private static readonly Config s_besideOthers = ConfigurationFactory
        .ParseString("retry-interval = 500 ms")
        .WithFallback(Config.GetConfig("akka.cluster.sharding"));

    /// <summary>Starts a region, or its proxy where this node has not the role.</summary>
    public static async Task<IActorRef> StartAsync(
        ActorSystem system,
        RegionPlan plan,
        Func<string, Props> props,
        IMessageExtractor extractor,
        TimeSpan passivateAfter,
        object stop,
        IShardAllocationStrategy? placement
    )
    {
        var sharding = ClusterSharding.Get(system);
        if (plan.Role is not null && !Cluster.Get(system).SelfRoles.Contains(plan.Role))
            return await sharding.StartProxyAsync(plan.Name, plan.Role, extractor).ConfigureAwait(false);

        var settings = SettingsOf(system, plan.IsBesideOthers)
            .WithStateStoreMode(StateStoreMode.DData)
            .WithRememberEntities(false)
            .WithPassivateIdleAfter(passivateAfter);
        if (plan.Role is not null)
            settings = settings.WithRole(plan.Role);
        placement ??= new PlacedShards(() => MembershipSnapshot.Empty, TimeProvider.System);
        return await sharding.StartAsync(plan.Name, props, settings, extractor, placement, stop).ConfigureAwait(false);
    }

    /// <summary>Spreads the shards of one of our regions over the cluster.</summary>
    public static PlacedShards NewPlacement(NodeState node, ShardHomes? homes = null) =>
        new(() => node.Snapshot, TimeProvider.System, homes)
        {
            RebalanceEvery = node.OwnsCluster ? null : Tuning.GetTimeSpan("akka.cluster.sharding.rebalance-interval"),
        };

    /// <exception cref="ClusterStartException">The application has started a region or a proxy of the same name.</exception>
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
            return false; // Akka.NET has no other way to ask.
        }
    }

    private static ClusterShardingSettings SettingsOf(ActorSystem system, bool isBesideOthers) =>
        isBesideOthers
            ? ClusterShardingSettings.Create(s_besideOthers, Config.GetConfig("akka.cluster.singleton"))
            : ClusterShardingSettings.Create(system);
}
