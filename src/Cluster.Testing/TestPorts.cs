using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Testing;

/// <summary>
/// Allocates ports for servers that cannot bind port 0, because others must know the port in advance or it must survive
/// a restart. Thread-safe.
/// </summary>
/// <remarks>
/// Letting the operating system choose a port and then releasing it is not safe, because the system can give that port
/// to any other socket, including an outgoing one. This class uses ports below the ephemeral ranges of Linux, macOS and
/// Windows instead. Each process reserves a block of them for its lifetime, by binding the block's first port for UDP.
/// </remarks>
internal static class TestPorts
{
    private const int First = 20_000;
    private const int BlockSize = 500;
    private const int Blocks = 24;

    private static readonly Lazy<UdpClient> s_block = new(ReserveBlock);
    private static int s_taken;

    /// <summary>
    /// Returns a free port. The same port is not returned again until the rest of the block has been used.
    /// </summary>
    /// <exception cref="InvalidOperationException">No port is free.</exception>
    public static int Next()
    {
        var start = ((IPEndPoint)s_block.Value.Client.LocalEndPoint!).Port;
        for (var tries = 1; tries < BlockSize; tries++)
        {
            var port = start + 1 + (Interlocked.Increment(ref s_taken) % (BlockSize - 1));
            if (IsFree(port))
                return port;
        }

        throw new InvalidOperationException(
            $"All ports from {start} to {start + BlockSize - 1} are in use. Run fewer nodes at once."
        );
    }

    private static UdpClient ReserveBlock()
    {
        for (var block = 0; block < Blocks; block++)
        {
            try
            {
                return new UdpClient(new IPEndPoint(IPAddress.Loopback, First + (block * BlockSize)));
            }
            catch (SocketException)
            {
                // Another process owns this block.
            }
        }

        throw new InvalidOperationException(
            $"{Blocks} other processes have reserved the ports from {First} on. Run fewer test processes at once."
        );
    }

    /// <summary>
    /// Returns whether the port can be bound. The probe does not listen, so it never accepts a connection from a node
    /// that dials this port.
    /// </summary>
    private static bool IsFree(int port)
    {
        using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            probe.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
