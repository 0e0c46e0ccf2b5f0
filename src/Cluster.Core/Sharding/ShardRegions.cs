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
    public static Config Tuning { get; } = ConfigurationFactory.ParseString(
        """
        akka.cluster.sharding {
          # The application's regions share our replicator, which keeps nothing on disk; the journal keeps what they remember.
          remember-entities-store = eventsourced
          # What a new node or a coordinator that moved waits for is asked again soon.
          retry-interval = 200 ms
          coordinator-failure-backoff = 500 ms
          waiting-for-state-timeout = 1 s
          updating-state-timeout = 1 s
          handoff-timeout = 10 s
          rebalance-interval = 2 s
          # By default up to five nodes must all acknowledge where a new shard lives: one that is silent would stop them all.
          coordinator-state { write-majority-plus = 0, read-majority-plus = 0 }
          distributed-data {
            majority-min-cap = 2
            notify-subscribers-interval = 100 ms
            # Where the coordinator and whoever has its last entries go at the same time, the others know what they had heard by then.
            gossip-interval = 500 ms
          }
        }
        akka.cluster.singleton.hand-over-retry-interval = 200 ms
        """);

    /// <summary>Settings of sharding, to stand behind the program's.</summary>
    public static Config Config { get; } = Tuning
        .WithFallback(ClusterSharding.DefaultConfig())
        .WithFallback(DistributedData.DefaultConfig())
        .WithFallback(ClusterSingleton.DefaultConfig());

    /// <summary>Starts a region, or its proxy where this node has not the role.</summary>
    public static async Task<IActorRef> StartAsync(
        ActorSystem system, string typeName, Func<string, Props> props, IMessageExtractor extractor, string? role, TimeSpan passivateAfter, object stop, IShardAllocationStrategy? placement)
    {
        var sharding = ClusterSharding.Get(system);
        if (role is not null && !Cluster.Get(system).SelfRoles.Contains(role)) return await sharding.StartProxyAsync(typeName, role, extractor).ConfigureAwait(false);
        var settings = ClusterShardingSettings.Create(system)
            .WithStateStoreMode(StateStoreMode.DData)
            .WithRememberEntities(false)
            .WithPassivateIdleAfter(passivateAfter);
        if (role is not null) settings = settings.WithRole(role);
        return await sharding.StartAsync(typeName, props, settings, extractor, placement ?? new PlacedShards(() => Roster.Empty, TimeProvider.System), stop).ConfigureAwait(false);
    }
}
