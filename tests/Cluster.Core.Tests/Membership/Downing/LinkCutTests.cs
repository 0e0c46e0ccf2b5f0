using ActorCluster.Hosting;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using Akka.Actor;
using Akka.Remote;
using Akka.Remote.Transport;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

public sealed class LinkCutTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    [Fact]
    public Task A_connection_that_breaks_is_made_again_and_nobody_goes() =>
        ExpectNobodyGoesAsync(new TestNet(output), peer => new ForceDisassociateExplicitly(
            peer,
            DisassociateInfo.Unknown
        ));

    /// <summary>By default it is given up one second before the decision, which a busy machine can use up.</summary>
    [Fact]
    public Task A_connection_that_falls_silent_is_made_again_before_anybody_goes()
    {
        var options = new ClusterOptions { Node = { Link = "127.0.0.1:8091" } };
        var defaults = AkkaDefaults.For(options);
        Assert.Equal(
            TimeSpan.FromSeconds(1),
            defaults.GetTimeSpan("akka.cluster.failure-detector.acceptable-heartbeat-pause")
                + options.Downing.StableAfter
                - defaults.GetTimeSpan("akka.remote.transport-failure-detector.acceptable-heartbeat-pause")
        );

        return ExpectNobodyGoesAsync(
            new TestNet(output) { Settings = (_, node) => node.Downing.StableAfter = Patience },
            peer => new ForceDisassociate(peer) // Neither side is told.
        );
    }

    [Fact]
    public async Task Of_three_with_one_cable_cut_one_goes_and_stays_away_until_it_is_mended()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        await net.JoinRoomsAsync(nodes[2]);

        await nodes[0].CutAsync(nodes[1]);
        await TestNet.UntilAsync(
            "one of ann and bob began anew",
            () => nodes[0].Lives + nodes[1].Lives,
            found => found > 2,
            Patience
        );
        var (gone, left) = nodes[0].Lives > 1 ? (nodes[0], nodes[1]) : (nodes[1], nodes[0]);
        await left.ServesWithAsync(nodes[2]);
        await left.ShowsAsync("decisions", "inputs", $"keep-majority; {gone.Name} not heard for");
        await net.SayInRoomsAsync(nodes[2]);
        await net.NotedAsync($"{gone.Name} Warning: Startup is waiting: {left.Name} does not answer");

        await left.HealAsync(gone);
        await TestNet.ServeAsync(nodes);
        Assert.Equal(4, nodes.Sum(n => n.Lives));
        await net.SayInRoomsAsync(gone);
    }

    [Fact]
    public async Task A_node_that_nobody_hears_goes_and_comes_back_when_it_is_heard()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        await net.JoinRoomsAsync(nodes[2]);

        await nodes[0].CutAsync(nodes[1], nodes[2]); // The oldest: alone it is fewer.
        await TestNet.UntilAsync("ann began anew", () => nodes[0].Lives, found => found == 2, Patience);
        await net.SayInRoomsAsync(nodes[1]);

        await nodes[0].HealAsync(nodes[1], nodes[2]);
        await TestNet.ServeAsync(nodes);
        Assert.Equal(4, nodes.Sum(n => n.Lives));
        await net.SayInRoomsAsync(nodes[0]);
    }

    [Fact]
    public async Task Of_two_that_do_not_hear_each_other_the_older_stays()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await net.JoinRoomsAsync(nodes[1]);

        await nodes[0].CutAsync(nodes[1]);
        await TestNet.UntilAsync("bob began anew", () => nodes[1].Lives, found => found == 2, Patience);
        await net.SayInRoomsAsync(nodes[0]);

        await nodes[0].HealAsync(nodes[1]);
        await TestNet.ServeAsync(nodes);
        Assert.Equal(3, nodes.Sum(n => n.Lives));
    }

    private static async Task ExpectNobodyGoesAsync(TestNet net, Func<Address, object> fault)
    {
        await using var _ = net;
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await net.JoinRoomsAsync(nodes[0]);

        // Akka's faults leave the socket open, so each end needs its own.
        await Task.WhenAll(
            nodes.Zip(Enumerable.Reverse(nodes), (node, peer) =>
                ((IRemoteActorRefProvider)((ExtendedActorSystem)node.System).Provider).Transport.ManagementCommand(
                    fault(new Address("akka", "collab", "127.0.0.1", peer.Port))
                )
            )
        );
        await net.NotedAsync("Disassociated");

        foreach (var node in nodes)
            await net.SayInRoomsAsync(node);
        await TestNet.ServeAsync(nodes);
        Assert.Equal(2, nodes.Sum(n => n.Lives));
    }
}
