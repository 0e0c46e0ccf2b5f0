using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;
using Akka.Actor;
using Akka.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Hosting;

public sealed class HandshakeTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_transport_that_knows_nothing_of_the_secret_is_refused()
    {
        const string Open =
            "akka.remote.dot-netty.tcp.transport-class = \"Akka.Remote.Transport.DotNetty.TcpTransport, Akka.Remote\"";
        await using var net = new TestNet(output) { With = akka => akka.AddHocon(Open, HoconAddMode.Prepend) };
        Assert.Equal(ExitCodes.Rejected, await net.Start("ann").Ended.WaitAsync(TestCluster.DefaultTimeout));
        await net.NotedAsync("Remove transport-class");
    }

    [Fact]
    public async Task A_peer_that_vanishes_in_the_middle_of_a_handshake_stops_nobody()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();

        ann.System.ActorSelection(
                $"{ann.Node.Membership!.Self.Address[..(ann.Node.Membership.Self.Address.LastIndexOf(':') + 1)]}{((IPEndPoint)listener.LocalEndpoint).Port}/user/anybody"
            )
            .Tell("hello", ActorRefs.NoSender);
        using (await listener.AcceptTcpClientAsync()) { } // As of a process that is killed while it is frozen.

        await net.NotedAsync("No link to");
        await net.JoinRoomsAsync(ann);
        await net.SayInRoomsAsync(ann);
        Assert.Equal(0, await ann.StopAsync());
        Assert.True(ann.Node.Membership.Ended.IsCompletedSuccessfully);
    }
}
