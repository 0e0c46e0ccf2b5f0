using ActorCluster.Admin;
using ActorCluster.Common;

namespace ActorCluster.Tests.Admin;

public sealed class UsageTests
{
    [Fact]
    public void Percentiles_are_within_a_tenth_and_begin_anew()
    {
        var counts = new LatencyCounts();
        for (var ms = 1; ms <= 1_000; ms++)
            counts.Add(TimeSpan.FromMilliseconds(ms));
        var (p50, p99) = counts.Take()!.Value;
        Assert.InRange(p50.TotalMilliseconds, 450, 550);
        Assert.InRange(p99.TotalMilliseconds, 890, 1_090);
        Assert.Null(counts.Take());
    }

    [Fact]
    public void The_history_of_a_hundred_nodes_is_bounded_and_keeps_each_peak()
    {
        List<UsageSample> samples =
        [
            .. from step in Enumerable.Range(0, 360)
            from node in Enumerable.Range(0, 100)
            select new UsageSample($"node{node:00}", "1")
            {
                At = step * 10_000L,
                Cpu = (node, step) == (7, 123) ? 0.9 : 0.1,
            },
        ];
        var history = UsageViews.History(samples, 3_600_000)["history"]!.AsArray();
        Assert.All(history, node => Assert.Equal(36, node!["at"]!.AsArray().Count));
        Assert.Equal(0.9, history[7]!["cpu"]!.AsArray().Max(cpu => (double)cpu!));
        Assert.All(history[7]!["p99Ms"]!.AsArray(), Assert.Null);
    }
}
