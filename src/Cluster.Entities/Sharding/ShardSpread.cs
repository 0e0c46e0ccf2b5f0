using System.Collections.Immutable;

namespace ActorCluster.Sharding;

/// <summary>
/// The pure rules for placing shards: each node gets a share of the shards in proportion to its capacity, and a
/// draining node gets none.
/// </summary>
internal static class ShardSpread
{
    /// <summary>
    /// The maximum number of a region's shards that move at a time. The coordinator records moves one after the other,
    /// so the last shard waits for all of them.
    /// </summary>
    public const int AtOnceMax = 8;

    /// <summary>
    /// Chooses the node for an unallocated shard. If all nodes are draining, one of them gets it anyway.
    /// </summary>
    /// <param name="shares">The nodes; at least one.</param>
    /// <param name="shard">The shard's id, which matters if the shard is pinned.</param>
    public static ShardShare ChooseNode(IReadOnlyCollection<ShardShare> shares, string shard = "")
    {
        var targets = NotDraining(shares);
        return targets.FirstOrDefault(share => share.Pinned.Contains(shard))
            ?? (targets.IsEmpty ? shares : targets).MinBy(share => (share.Shards.Length + 1) / share.Capacity)!;
    }

    /// <summary>
    /// Returns the shards that should move now. Those of draining nodes come first, by deadline. Then come pinned
    /// shards that are on the wrong node or, if there are none, shards that relieve the fullest node.
    /// </summary>
    /// <param name="shares">All nodes.</param>
    /// <param name="interval">The time until the next rebalance.</param>
    /// <param name="now">The current time.</param>
    public static ImmutableHashSet<string> ShardsToMove(
        IReadOnlyCollection<ShardShare> shares,
        TimeSpan interval,
        DateTimeOffset now
    )
    {
        var targets = NotDraining(shares);
        if (targets.IsEmpty)
            return [];
        var leaving = shares
            .Where(share => share.DrainDeadline is not null)
            .OrderBy(share => share.DrainDeadline)
            .SelectMany(share => share.Shards.Take(MovesPerRound(share, interval, now)))
            .Take(AtOnceMax)
            .ToList();
        var misplacedPins = targets
            .SelectMany(share =>
                share.Shards.Where(shard => targets.Any(other => other != share && other.Pinned.Contains(shard)))
            )
            .ToList();
        if (misplacedPins.Count > 0)
            return [.. leaving.Concat(misplacedPins).Take(AtOnceMax)];
        var counts = targets.Select(share => share.Shards.Length).ToArray();
        foreach (var _ in leaving)
            counts[Emptiest()]++;
        var movable = targets.Select(share => new Queue<string>(share.Shards.Except(share.Pinned))).ToArray();
        while (leaving.Count < AtOnceMax)
        {
            var from = Fullest();
            var to = Emptiest();
            var loadAfterMove = (counts[to] + 1) / targets[to].Capacity;
            if (loadAfterMove >= counts[from] / targets[from].Capacity || movable[from].Count == 0)
                break;
            leaving.Add(movable[from].Dequeue());
            counts[from]--;
            counts[to]++;
        }
        return [.. leaving];

        // A node without movable shards ranks last.
        int Fullest() =>
            Enumerable
                .Range(0, targets.Length)
                .MaxBy(i => movable[i].Count == 0 ? -1 : counts[i] / targets[i].Capacity);

        int Emptiest() => Enumerable.Range(0, targets.Length).MinBy(i => (counts[i] + 1) / targets[i].Capacity);
    }

    private static ImmutableArray<ShardShare> NotDraining(IReadOnlyCollection<ShardShare> shares) =>
        [.. shares.Where(share => share.DrainDeadline is null)];

    /// <summary>
    /// Returns how many shards leave a draining node in this round: as few as its deadline allows, so that few users
    /// wait at once.
    /// </summary>
    private static int MovesPerRound(ShardShare share, TimeSpan interval, DateTimeOffset now)
    {
        var rounds = Math.Floor((share.DrainDeadline!.Value - now) / interval);
        return rounds <= 1 ? AtOnceMax : (int)Math.Min(AtOnceMax, Math.Ceiling(share.Shards.Length / rounds));
    }
}
