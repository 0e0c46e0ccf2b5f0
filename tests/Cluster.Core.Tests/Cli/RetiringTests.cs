using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Cli;

public sealed class RetiringTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_node_that_has_left_can_be_forgotten_and_status_fails_when_none_is_up()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");
        Assert.Equal("bob is a member. Stop it first.", (await nodes[0].TryAsync("forget", "node=bob")).Reason);
        await nodes[1].StopAsync();
        await nodes[0].ServesWithAsync();

        await nodes[0].DoAsync("forget", "node=Bob");

        Assert.Equal(
            ["ann"],
            (await ToolTests.JsonAsync("status", "--store", net.Store))["members"]!
                .AsArray()
                .Select(member => (string?)member!["name"])
        );
        await nodes[0].CrashAsync();
        Assert.Equal(1, (await ToolTests.RunAsync("status", "--store", net.Store)).Code);
    }
}
