using System.Data.Common;
using System.Net.Sockets;

namespace ActorCluster.Nodes;

/// <summary>The store did not answer a call, which may have taken effect.</summary>
internal sealed class StoreAwayException(string message, Exception? cause) : Exception(message, cause)
{
    /// <summary>Whether it is one of the ways in which drivers and files say so.</summary>
    public static bool IsCause(Exception cause) =>
        cause is DbException or IOException or UnauthorizedAccessException or TimeoutException or InvalidOperationException or SocketException;
}
