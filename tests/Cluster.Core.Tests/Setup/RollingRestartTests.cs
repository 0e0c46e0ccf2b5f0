using Xunit.Abstractions;

namespace ActorCluster.Tests.Hosting;

public sealed class RollingRestartTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Rooms_that_move_away_and_come_back_keep_every_event()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await net.JoinRoomsAsync(nodes[0]);

        foreach (var i in new[] { 0, 1, 0 })
        {
            await net.SayInRoomsAsync(nodes[0]);
            var (name, port) = (nodes[i].Name, nodes[i].Port);
            Assert.Equal(0, await nodes[i].StopAsync());
            await net.SayInRoomsAsync(nodes[1 - i]);
            nodes[i] = net.Start(name, port: port);
            await TestNet.ServeAsync(nodes);
        }

        await net.SayInRoomsAsync(nodes[1]);
        Assert.Equal(
            Enumerable.Range(1, 8).Select(seq => (long)seq),
            (await nodes[0].Rooms.HistoryAsync("room0")).Select(e => e.Seq)
        );
    }
}
