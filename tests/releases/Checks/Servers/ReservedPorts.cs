using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Releases;

/// <summary>Ports for servers that must be told their own URL before they start, and keep it over restarts.</summary>
/// <remarks>
/// Each port stays bound until this process ends, so Linux gives it to nobody else. The socket never listens, and .NET binds with
/// <c>SO_REUSEADDR</c>, so a server that names the port can listen at it.
/// </remarks>
internal static class ReservedPorts
{
    private static readonly ConcurrentBag<Socket> s_held = [];

    public static string NewUrl()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        s_held.Add(socket);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return $"http://{socket.LocalEndPoint}";
    }
}
