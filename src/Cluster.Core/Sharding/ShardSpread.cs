using System.Collections.Immutable;

namespace ActorCluster.Sharding;

/// <summary>Where shards belong: each node has as many as its capacity is worth, and one that drains has none.</summary>
internal static class ShardSpread
{
    /// <summary>So many of a region move at a time: its coordinator writes down one move after the other, and the last room waits for all of them.</summary>
    public const int AtOnceMax = 8;

    /// <summary>Where a shard that has no node goes. Where all drain, one of them keeps serving.</summary>
    /// <param name="shares">One at least.</param>
    /// <param name="shard">Which.</param>
    public static ShardShare For(IReadOnlyCollection<ShardShare> shares, string shard = "")
    {
        var open = Open(shares);
        return open.FirstOrDefault(s => s.Pinned.Contains(shard))
            ?? (open.IsEmpty ? shares : open).MinBy(s => (s.Shards.Length + 1) / s.Capacity)!;
    }

    /// <summary>Which shards should leave their nodes now: those of nodes that drain first, by their deadlines, then whatever makes the fullest node emptier.</summary>
    /// <param name="shares">All nodes.</param>
    /// <param name="every">Time until this is asked again.</param>
    /// <param name="now">The time.</param>
    public static ImmutableHashSet<string> Leaving(
        IReadOnlyCollection<ShardShare> shares,
        TimeSpan every,
        DateTimeOffset now
    )
    {
        var open = Open(shares);
        if (open.IsEmpty)
            return [];
        var leaving = shares
            .Where(s => s.EmptyBy is not null)
            .OrderBy(s => s.EmptyBy)
            .SelectMany(s => s.Shards.Take(PaceOf(s, every, now)))
            .Take(AtOnceMax)
            .ToList();
        var strayed = open.SelectMany(s =>
                s.Shards.Where(shard => open.Any(other => other != s && other.Pinned.Contains(shard)))
            )
            .ToList();
        if (strayed.Count > 0)
            return [.. leaving.Concat(strayed).Take(AtOnceMax)];
        var counts = open.Select(s => s.Shards.Length).ToArray();
        foreach (var _ in leaving)
            counts[Emptiest()]++;
        var free = open.Select(s => new Queue<string>(s.Shards.Except(s.Pinned))).ToArray();
        while (leaving.Count < AtOnceMax)
        {
            var (from, to) = (
                Enumerable.Range(0, open.Length).MaxBy(i => free[i].Count == 0 ? -1 : counts[i] / open[i].Capacity),
                Emptiest()
            );
            if ((counts[to] + 1) / open[to].Capacity >= counts[from] / open[from].Capacity || free[from].Count == 0)
                break;
            leaving.Add(free[from].Dequeue());
            counts[from]--;
            counts[to]++;
        }
        return [.. leaving];

        int Emptiest() => Enumerable.Range(0, open.Length).MinBy(i => (counts[i] + 1) / open[i].Capacity);
    }

    private static ImmutableArray<ShardShare> Open(IReadOnlyCollection<ShardShare> shares) =>
        [.. shares.Where(s => s.EmptyBy is null)];

    /// <summary>As few at a time as the deadline allows, so that as few people as possible wait at once.</summary>
    private static int PaceOf(ShardShare share, TimeSpan every, DateTimeOffset now)
    {
        var rounds = Math.Floor((share.EmptyBy!.Value - now) / every);
        return rounds <= 1 ? AtOnceMax : (int)Math.Min(AtOnceMax, Math.Ceiling(share.Shards.Length / rounds));
    }
}
