using Akka.Cluster.Sharding;
using Akka.TestKit.Xunit2;
using Xunit.Abstractions;

namespace ActorCluster.Design.Tests;

/// <summary>The base of tests that drive three real actor systems, which share one SQLite file, through probes.</summary>
public abstract class ThreeNodes(ITestOutputHelper output) : TestKit(output: output)
{
    /// <summary>Only a failing test waits this long.</summary>
    protected static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>Starts ann, bob and carl. The first is the oldest.</summary>
    protected static Task<TestNode[]> StartAsync(TestCluster cluster) =>
        cluster.StartInOrderAsync("ann", "bob", "carl");

    /// <summary>Crashes a node, and returns the others once they serve without it.</summary>
    protected static async Task<TestNode[]> CrashAsync(TestNode node, TestNode[] all)
    {
        TestNode[] others = [.. all.Except([node])];
        await node.CrashAsync();
        await TestCluster.ServeAsync(others);
        return others;
    }

    /// <summary>Asks each node's shard region of Akka.Cluster.Sharding, and returns those that run such an entity.</summary>
    protected static async Task<TestNode[]> HostsAsync(TestNode[] nodes, string region, string entity = "")
    {
        List<TestNode> hosts = [];
        foreach (var node in nodes)
        {
            var probe = node.CreateTestProbe();
            probe.Send(ClusterSharding.Get(node.System).ShardRegion(region), GetShardRegionState.Instance);
            var state = await probe.ExpectMsgAsync<CurrentShardRegionState>(Patience);
            if (
                state
                    .Shards.SelectMany(shard => shard.EntityIds)
                    .Any(id => id.EndsWith(entity, StringComparison.Ordinal))
            )
                hosts.Add(node);
        }

        return [.. hosts];
    }
}
