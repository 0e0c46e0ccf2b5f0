using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

public sealed class WitnessTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("HTTP/1.1 204 No Content\r\n\r\n", 0, true, "status 204")]
    [InlineData("HTTP/1.1 302 Found\r\nLocation: /elsewhere\r\n\r\n", 0, true, "status 302")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 9999999999\r\n\r\n", 70_000, true, "status 200")]
    [InlineData("HTTP/1.1 502 Bad Gateway\r\n\r\n", 0, false, "status 502")]
    [InlineData("HTTP/1.1 200 OK\r\nLong: ", 70_000, false, "invalid response (ConfigurationLimitExceeded)")]
    [InlineData("\u001b[2Jgarbage\r\n\r\n", 0, false, "invalid response (InvalidResponse)")]
    [InlineData("", 0, false, "no answer within 5 s")]
    public async Task What_counts(string says, int more, bool isSeen, string answer)
    {
        using var witness = Listen();
        var asked = WitnessProbe.ProbeAsync($"http://{witness.LocalEndpoint}/", default);
        using var caller = await witness.AcceptSocketAsync();
        await caller.SendAsync(Encoding.ASCII.GetBytes(says + new string('x', more)));
        Assert.Equal((isSeen, answer), await asked);
    }

    [Fact]
    public async Task Of_two_the_younger_stays_where_it_alone_sees_the_witness()
    {
        // Once it is closed, a port that the system has chosen could go to another test, which would answer for it.
        using TcpListener annsWay = new(IPAddress.Loopback, TestPorts.Next()),
            bobsWay = Listen();
        annsWay.Start();
        await using var net = new TestNet(output)
        {
            Settings = (name, o) =>
                (o.OnDown, o.Downing.Strategy, o.Downing.Witnesses) = (
                    OnDown.Exit,
                    "keep-referee",
                    $"tcp://{(name == "ann" ? annsWay : bobsWay).LocalEndpoint}"
                ),
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        Assert.True(Assert.Single(nodes[0].Status.Witnesses).Seen);

        annsWay.Stop();
        await nodes[0].CutAsync(nodes[1]);

        await nodes[1].ServesWithAsync();
        Assert.Equal(ExitCodes.Down, await nodes[0].Ended);
        Assert.Single(net.Notes, n => n.Contains("does not count", StringComparison.Ordinal));
    }

    private static TcpListener Listen()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return listener;
    }
}
