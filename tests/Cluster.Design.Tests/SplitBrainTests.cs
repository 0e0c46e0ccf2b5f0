using ActorCluster.Hosting;
using Akka.Cluster;
using Xunit.Abstractions;

namespace ActorCluster.Design.Tests;

/// <summary>In a network partition, the split-brain resolver decides which side stays.</summary>
public sealed class SplitBrainTests(ITestOutputHelper output) : ThreeNodes(output)
{
    private static readonly Dictionary<string, DowningOptions> s_resolvers = new()
    {
        ["keep-majority"] = new(),
        ["lease-majority"] = new(),
        ["static-quorum"] = new() { QuorumSize = 2 },
        ["keep-oldest"] = new() { DownIfAlone = false },
        ["keep-referee"] = new() { Referee = "carl" },
        ["down-all"] = new(),
    };

    [Theory]
    [InlineData("keep-majority", "ann", "bob carl")]
    [InlineData("lease-majority", "bob", "ann carl")]
    [InlineData("static-quorum", "carl", "ann bob")]
    [InlineData("keep-oldest", "ann", "ann")]
    [InlineData("keep-referee", "carl", "carl")]
    [InlineData("down-all", "ann", "")]
    public async Task Each_resolver_keeps_its_side(string resolver, string isolated, string survivors)
    {
        await using var cluster = new TestCluster(Output)
        {
            Settings = (_, options) =>
            {
                options.Downing = s_resolvers[resolver];
                options.Downing.Strategy = resolver;
                options.OnDown = OnDown.Exit;
            },
        };
        var nodes = await StartAsync(cluster);
        var winners = nodes.Where(node => survivors.Split(' ').Contains(node.Name)).ToList();
        var losers = nodes.Except(winners).ToList();
        var probes = winners.ConvertAll(WatchRemovals);

        await nodes.Single(node => node.Name == isolated).CutAsync([.. nodes.Where(node => node.Name != isolated)]);

        foreach (var probe in probes)
        {
            var removed = probe.ReceiveN(losers.Count, Patience).Cast<ClusterEvent.MemberRemoved>();
            Assert.Equal(
                losers.Select(node => node.Port).Order(),
                removed.Select(each => each.Member.Address.Port!.Value).Order()
            );
        }

        Assert.All(await Task.WhenAll(losers.Select(node => node.Ended)).WaitAsync(Patience), code =>
            Assert.Equal(75, code)
        );
        await TestCluster.ServeAsync([.. winners]);
    }

    private static Akka.TestKit.TestProbe WatchRemovals(TestNode node)
    {
        var probe = node.CreateTestProbe();
        Cluster
            .Get(node.System)
            .Subscribe(probe, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));
        return probe;
    }
}
