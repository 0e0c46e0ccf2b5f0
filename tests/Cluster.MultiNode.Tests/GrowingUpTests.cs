using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>A chat that begins on one node and gets more of them while people talk.</summary>
[Collection(nameof(NodeProcesses))]
public sealed class GrowingUpTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_chat_of_one_node_gets_two_more_and_does_without_the_first()
    {
        await using var cluster = new SampleCluster(3);
        await cluster[0].StartAsync();
        await cluster[0].ReadyAsync();
        await using var talk = await Talk.BeginAsync(cluster, 6);
        await talk.GoesOnAsync("on one node", TimeSpan.FromSeconds(10), 20);
        output.WriteLine($"on one node: {talk.TakeLongestWait()}");

        await Task.WhenAll(cluster[1].StartAsync(), cluster[2].StartAsync());
        await Task.WhenAll(cluster[1].ReadyAsync(), cluster[2].ReadyAsync());
        await cluster.SpreadAsync(TimeSpan.FromSeconds(40));
        await talk.GoesOnAsync("on three nodes", TimeSpan.FromSeconds(10), 5);
        output.WriteLine($"while it grew: {talk.TakeLongestWait()}");

        Assert.Equal(0, await cluster[0].StopAsync());
        await talk.GoesOnAsync("without the first node", TimeSpan.FromSeconds(10), 20);
        output.WriteLine($"while the first node left: {talk.TakeLongestWait()}");
        Assert.Equal("node2 node3", await cluster[1].MembersUpAsync());

        await talk.EndAsync();
        cluster.Nodes.RemoveAt(0);
        Assert.Equal("", await cluster.StopAsync());
        Assert.Equal("", talk.Judge(cluster.Store));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Nodes_that_start_at_once_on_an_empty_store_are_one_cluster()
    {
        await using var cluster = new SampleCluster(4);
        await Task.WhenAll(cluster.Nodes.Select(n => n.StartAsync()));
        await Task.WhenAll(cluster.Nodes.Select(n => n.ReadyAsync()));
        foreach (var node in cluster.Nodes)
            await Await.UntilAsync(
                $"{node.Name} sees all four",
                TimeSpan.FromSeconds(40),
                async () => await node.MembersUpAsync() == "node1 node2 node3 node4",
                node.DescribeAsync
            );
        Assert.Equal("", await cluster.StopAsync());
    }
}
