using System.Collections.Immutable;
using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Sharding;

/// <summary>
/// Caches how many shards each node has. A read never waits: it returns the last result, and refreshes it in the
/// background.
/// </summary>
internal sealed class ShardCensus(ActorSystem system)
{
    private static readonly TimeSpan s_staleAfter = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(1);

    private long _refreshedAt;
    private int _isRefreshing;
    private volatile Counts _counts = new([], 0);

    /// <summary>Returns the cached counts, and starts a refresh if they are stale.</summary>
    public Counts Latest()
    {
        if (
            Stopwatch.GetElapsedTime(Interlocked.Read(ref _refreshedAt)) > s_staleAfter
            && Interlocked.Exchange(ref _isRefreshing, 1) == 0
        )
            _ = RefreshAsync();
        return _counts;
    }

    private async Task RefreshAsync()
    {
        try
        {
            var shards = ImmutableArray.CreateBuilder<(string, Address, int)>();
            var entities = 0;
            var self = Akka.Cluster.Cluster.Get(system).SelfAddress;
            foreach (var type in ClusterSharding.Get(system).ShardTypeNames)
            {
                var stats = await ClusterSharding
                    .Get(system)
                    .ShardRegion(type)
                    .Ask<ClusterShardingStats>(new GetClusterShardingStats(s_replyTimeout), 2 * s_replyTimeout)
                    .ConfigureAwait(false);
                var name = type.StartsWith(RegionPlan.Prefix, StringComparison.Ordinal)
                    ? type[RegionPlan.Prefix.Length..]
                    : type;
                foreach (var (node, region) in stats.Regions)
                {
                    shards.Add((name, node, region.Stats.Count));
                    if (node == self)
                        entities += region.Stats.Values.Sum();
                }
            }
            _counts = new Counts(shards.ToImmutable(), entities);
        }
        catch (Exception cause) when (cause is AskTimeoutException or TaskCanceledException or ArgumentException)
        {
            // A later read starts another refresh.
        }
        finally
        {
            Interlocked.Exchange(ref _refreshedAt, Stopwatch.GetTimestamp());
            Interlocked.Exchange(ref _isRefreshing, 0);
        }
    }

    /// <param name="Shards">The number of shards for each entity type and node.</param>
    /// <param name="Entities">The number of entities in memory on this node.</param>
    internal sealed record Counts(ImmutableArray<(string Type, Address Node, int Count)> Shards, int Entities);
}
