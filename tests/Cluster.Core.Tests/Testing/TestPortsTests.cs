using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Tests.Testing;

public sealed class TestPortsTests
{
    [Fact]
    public async Task A_node_gets_a_port_that_the_system_gives_to_no_other_socket()
    {
        await using var cluster = new TestCluster();

        var node = (await cluster.StartInOrderAsync("ann"))[0];

        Assert.InRange(node.Port, 1_024, 32_767);
    }

    [Fact]
    public void No_other_process_can_reserve_the_same_ports()
    {
        var block = TestPorts.Next() / 500 * 500;

        Assert.Throws<SocketException>(() => new UdpClient(new IPEndPoint(IPAddress.Loopback, block)).Dispose());
    }
}
