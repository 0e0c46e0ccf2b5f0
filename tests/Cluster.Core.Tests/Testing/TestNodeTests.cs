using Xunit.Abstractions;

namespace ActorCluster.Tests.Testing;

public sealed class TestNodeTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Who_comes_back_on_its_port_has_no_cuts_and_who_is_frozen_stops_in_good_order()
    {
        await using var cluster = new TestCluster(output);
        var nodes = await cluster.StartInOrderAsync("ann", "bob");
        await nodes[1].CutAsync(nodes[0]);
        await nodes[1].CrashAsync();

        var bob = cluster.Start("bob", port: nodes[1].Port);
        await TestCluster.ServeAsync(nodes[0], bob);

        await bob.FreezeAsync();
        Assert.Equal(0, await bob.StopAsync());
        await cluster.NotedAsync("it left in good order");
    }
}
