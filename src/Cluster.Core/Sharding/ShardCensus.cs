using System.Collections.Immutable;
using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorCluster.Sharding;

/// <summary>Which node has how many shards, as the regions said when somebody asked last. Asking takes no time; the answer is from a second ago.</summary>
internal sealed class ShardCensus(ActorSystem system)
{
    private static readonly TimeSpan Fresh = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(1);

    private long _askedAt;
    private int _asking;
    private volatile Counts _counts = new([], 0);

    /// <summary>What is known, and asks anew if that is old.</summary>
    public Counts Latest()
    {
        if (
            Stopwatch.GetElapsedTime(Interlocked.Read(ref _askedAt)) > Fresh
            && Interlocked.Exchange(ref _asking, 1) == 0
        )
            _ = AskAsync();
        return _counts;
    }

    private async Task AskAsync()
    {
        try
        {
            var (shards, entities) = (ImmutableArray.CreateBuilder<(string, Address, int)>(), 0);
            var self = Akka.Cluster.Cluster.Get(system).SelfAddress;
            foreach (var type in ClusterSharding.Get(system).ShardTypeNames)
            {
                var stats = await ClusterSharding
                    .Get(system)
                    .ShardRegion(type)
                    .Ask<ClusterShardingStats>(new GetClusterShardingStats(AnswerWithin), 2 * AnswerWithin)
                    .ConfigureAwait(false);
                foreach (var (node, region) in stats.Regions)
                {
                    shards.Add(
                        (
                            type.StartsWith(RegionPlan.Prefix, StringComparison.Ordinal)
                                ? type[RegionPlan.Prefix.Length..]
                                : type,
                            node,
                            region.Stats.Count
                        )
                    );
                    if (node == self)
                        entities += region.Stats.Values.Sum();
                }
            }
            _counts = new Counts(shards.ToImmutable(), entities);
        }
        catch (Exception cause) when (cause is AskTimeoutException or TaskCanceledException or ArgumentException)
        {
            // Asked again by whoever looks next.
        }
        finally
        {
            Interlocked.Exchange(ref _askedAt, Stopwatch.GetTimestamp());
            Interlocked.Exchange(ref _asking, 0);
        }
    }

    /// <param name="Shards">By type and node.</param>
    /// <param name="Entities">In memory on this node.</param>
    internal sealed record Counts(ImmutableArray<(string Type, Address Node, int Count)> Shards, int Entities);
}
