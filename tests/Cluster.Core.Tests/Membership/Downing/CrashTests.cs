using System.Diagnostics;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

public sealed class CrashTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task The_rooms_of_a_killed_node_answer_soon_and_it_may_come_back_on_its_port_at_any_time()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        await net.JoinRoomsAsync(nodes[2]);

        // The oldest, each time.
        foreach (var (oldest, away) in new[] { 0.0, 0.3, 2.0 }.Index())
        {
            var killed = nodes[oldest];
            await killed.CrashAsync();
            var since = Stopwatch.StartNew();
            var back = Task.Delay(TimeSpan.FromSeconds(away))
                .ContinueWith(_ => nodes[oldest] = net.Start(killed.Name, port: killed.Port), TaskScheduler.Default);
            await net.SayInRoomsAsync(nodes[(oldest + 1) % 3]);
            Assert.True(since.Elapsed < TimeSpan.FromSeconds(5), $"The rooms answered after {since.Elapsed}.");
            net.Note($"rooms answer after {since.Elapsed.TotalSeconds:0.0} s");
            await back;
            await TestNet.ServeAsync(nodes);
            net.Note($"all are back after {since.Elapsed.TotalSeconds:0.0} s");
        }
        Assert.Equal(3, nodes.Sum(n => n.Lives));
    }

    [Fact]
    public async Task A_node_may_come_back_on_its_port_before_a_peer_has_noticed_its_end()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        await net.JoinRoomsAsync(nodes[1]);

        await nodes[2].FreezeAsync();
        await nodes[0].CrashAsync();
        nodes[0] = net.Start("ann", port: nodes[0].Port);
        await Task.Delay(TimeSpan.FromSeconds(2));
        await nodes[2].ThawAsync();

        await TestNet.ServeAsync(nodes);
        foreach (var node in nodes)
            await net.SayInRoomsAsync(node);
    }

    [Fact]
    public async Task Nodes_that_were_all_killed_start_again_beside_the_rows_that_they_left()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await net.JoinRoomsAsync(nodes[0]);
        await Task.WhenAll(nodes.Select(n => n.CrashAsync()));

        nodes = [.. nodes.Select(n => net.Start(n.Name, port: n.Port))];
        await TestNet.ServeAsync(nodes);

        await net.SayInRoomsAsync(nodes[1]);
        Assert.Equal(2, nodes.Sum(n => n.Lives));
    }
}
