using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

public sealed class ResolverTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Two_that_do_not_hear_each_other_stop_nobody_else_even_by_down_all()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, o) => (o.OnDown, o.Downing.Strategy) = (OnDown.Exit, "down-all"),
        };
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        await net.JoinRoomsAsync(nodes[2]);

        await nodes[0].CutAsync(nodes[1]);

        await nodes[2].ServesWithAsync();
        await net.SayInRoomsAsync(nodes[2]);
        Assert.Equal((ExitCodes.Down, ExitCodes.Down), (await nodes[0].Ended, await nodes[1].Ended));
    }

    [Fact]
    public async Task A_programs_own_decides_a_cut_of_one_way_and_who_lacks_it_is_refused()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, o) => o.Node.Zone = name == "bob" ? "berlin" : "paris",
            Services = (name, services) =>
                _ = name == "carl" ? services : services.AddSingleton<ISplitBrainResolver, KeepBerlin>(),
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() => net.StartInOrderAsync("carl"));
        Assert.Contains(
            "Strategy is keep-majority on this node and own:keep-berlin in the cluster",
            refused.Message,
            StringComparison.Ordinal
        );

        await nodes[0].CutOneWayAsync(nodes[1]);

        await nodes[1].ServesWithAsync();
        Assert.Equal(1, nodes[1].Lives);
    }

    [Fact]
    public async Task A_role_that_nobody_has_is_told_by_the_first_host_and_refused_by_the_last()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, o) => (o.Hosts, o.Downing.Role) = ("ann, bob", "core"),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        Assert.StartsWith(
            "ready, but: Cluster:Downing:Role is 'core', which no member has",
            ann.Get<IGatewayNode>().Readiness.Reason,
            StringComparison.Ordinal
        );

        Assert.Equal(ExitCodes.Rejected, await net.Start("bob").Ended.WaitAsync(TestCluster.DefaultTimeout));
        await net.NotedAsync("Cluster:Downing:Role is 'core', which none of ann, bob has.");
    }

    private sealed class KeepBerlin : ISplitBrainResolver
    {
        public string Name => "keep-berlin";

        public TimeSpan? Wait(Side side) =>
            side.Members.Any(m => m.IsHeard && m.Zone == "berlin") ? Side.First : Side.Last;
    }
}
