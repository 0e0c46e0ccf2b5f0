using System.Globalization;
using ActorCluster.Sharding;
using Akka.Actor;

namespace ActorCluster.Tests.Sharding;

public sealed class ShardSpreadTests
{
    private static readonly TimeSpan s_every = TimeSpan.FromSeconds(2);
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddYears(50);

    /// <summary>
    /// Shards of each node, with its capacity behind a star, and behind an exclamation mark in how many seconds it
    /// should be empty.
    /// </summary>
    [Theory]
    [InlineData("10 10 10", "")]
    [InlineData("11 10 10", "")] // A move would only change who has one more.
    [InlineData("12 10 10", "a0")]
    [InlineData("30 0", "a0 a1 a2 a3 a4 a5 a6 a7")]
    [InlineData("20*2 10*1", "")]
    [InlineData("15*2 15*1", "b0 b1 b2 b3 b4")]
    [InlineData("3!0 10", "a0 a1 a2")]
    [InlineData("100!0 10", "a0 a1 a2 a3 a4 a5 a6 a7")]
    [InlineData("100!200 10", "a0")] // One in each of a hundred rounds.
    [InlineData("100!50 10", "a0 a1 a2 a3")]
    [InlineData("3!-60 10 14", "a0 a1 a2")] // What leaves the first goes to the second, and evens both.
    [InlineData("100!50 8!2 10", "b0 b1 b2 b3 b4 b5 b6 b7")] // The first has time to make up for it.
    [InlineData("10!0 10!0", "")] // Nobody is left to take them.
    public void What_moves_now(string nodes, string leaving) =>
        Assert.Equal(leaving, string.Join(' ', ShardSpread.ShardsToMove(Read(nodes), s_every, s_now).Order()));

    [Theory]
    [InlineData("10 10", 1, "a3", "a3")]
    [InlineData("10 0!0", 1, "a3", "")]
    [InlineData("12 10", 0, "a0", "a1")]
    public void A_pinned_shard_goes_to_its_node_and_stays_unless_that_drains(
        string nodes,
        int node,
        string shard,
        string leaving
    ) =>
        Assert.Equal(
            leaving,
            string.Join(
                ' ',
                ShardSpread.ShardsToMove(
                    [.. Read(nodes).Select((s, i) => i == node ? s with { Pinned = [shard] } : s)],
                    s_every,
                    s_now
                )
            )
        );

    [Theory]
    [InlineData("3 2 2", 1)]
    [InlineData("3*2 2", 0)] // It would be at 2, the other at 3.
    [InlineData("0!0 9", 1)]
    [InlineData("5!0 4!0", 1)]
    public void Where_a_new_shard_goes(string nodes, int node)
    {
        var shares = Read(nodes);
        Assert.Same(shares[node], ShardSpread.ChooseNode(shares));
    }

    [Fact]
    public void However_they_lie_they_end_up_even_and_a_node_that_drains_is_empty_in_time()
    {
        var random = new Random(12);
        for (var run = 0; run < 300; run++)
        {
            var drained = random.Next(3) == 0;
            var rounds = 1 + random.Next(200);
            var shares = Enumerable
                .Range(0, 2 + random.Next(5))
                .Select(i =>
                    Share(i, random.Next(60), 1 + random.Next(4), drained && i == 0 ? s_now + (s_every * rounds) : null)
                )
                .ToList();
            var moves = 0;
            for (
                var round = 0;
                ShardSpread.ShardsToMove(shares, s_every, s_now + (s_every * round)) is { Count: > 0 } leaving;
                round++
            )
            {
                Assert.InRange(leaving.Count, 1, ShardSpread.AtOnceMax);
                foreach (var shard in leaving)
                {
                    var from = shares.FindIndex(s => s.Shards.Contains(shard));
                    shares[from] = shares[from] with { Shards = shares[from].Shards.Remove(shard) };
                }
                foreach (var shard in leaving)
                {
                    var to = shares.IndexOf(ShardSpread.ChooseNode(shares));
                    shares[to] = shares[to] with { Shards = shares[to].Shards.Add(shard) };
                }
                Assert.True((moves += leaving.Count) < 2_000, "They go round in circles.");
                if (drained && round + 1 >= Math.Max(rounds, 60 / ShardSpread.AtOnceMax + 1))
                    Assert.Empty(shares[0].Shards);
            }
            var open = shares.Where(s => s.DrainDeadline is null).ToList();
            Assert.All(open, from =>
                Assert.All(open, to =>
                    Assert.True((to.Shards.Length + 1) / to.Capacity >= from.Shards.Length / from.Capacity)
                )
            );
        }
    }

    private static List<ShardShare> Read(string nodes) =>
        [
            .. nodes
                .Split(' ')
                .Select(
                    (text, i) =>
                    {
                        var parts = text.Split('!');
                        var (count, capacity) = parts[0].Split('*') is [var c, var k]
                            ? (Number(c), Number(k))
                            : (Number(parts[0]), 1);
                        return Share(i, count, capacity, parts.Length > 1 ? s_now.AddSeconds(Number(parts[1])) : null);
                    }
                ),
        ];

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static ShardShare Share(int node, int count, double capacity, DateTimeOffset? emptyBy) =>
        new(
            ActorRefs.Nobody,
            [.. Enumerable.Range(0, count).Select(i => $"{(char)('a' + node)}{i}")],
            capacity,
            emptyBy
        );
}
