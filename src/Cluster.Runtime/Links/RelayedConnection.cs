using System.Text;
using Akka.Actor;

namespace ActorCluster.Links;

/// <summary>The protocol of a connection that reaches a node through an intermediate node.</summary>
/// <remarks>
/// The first frame is a zero byte, with which no frame of Akka.Remote begins, followed by the target's
/// <c>host:port</c>. The intermediate node replies with a zero byte once it has reached the target.
/// </remarks>
internal static class RelayedConnection
{
    /// <summary>
    /// Returns the target that a connection's first frame names; null if the connection is for this node.
    /// </summary>
    public static string? TargetOf(byte[] first) =>
        first is [0, .. var address] ? Encoding.UTF8.GetString(address) : null;

    /// <summary>Connects to the intermediate node, and waits until that has connected to the target.</summary>
    public static async Task<Connection> DialAsync(
        Connector connector,
        Address to,
        Address through,
        CancellationToken cancel
    )
    {
        var connection = await connector.DialAsync(through, cancel).ConfigureAwait(false);
        try
        {
            connection.Write([0, .. Encoding.UTF8.GetBytes(LinkRoutes.KeyOf(to))]);
            await connection.FlushAsync(cancel).ConfigureAwait(false);
            return await connection.ReadOneAsync(cancel).ConfigureAwait(false) is [0]
                ? connection
                : throw new IOException($"{through} does not relay the connection.");
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Runs on the intermediate node. Confirms the connection, and copies bytes both ways until either end closes.
    /// </summary>
    public static async Task ForwardAsync(Connection caller, Connection target, CancellationToken stop)
    {
        caller.Write([0]);
        await caller.FlushAsync(stop).ConfigureAwait(false);
        await Task.WhenAny(caller.CopyToAsync(target, stop), target.CopyToAsync(caller, stop)).ConfigureAwait(false);
    }
}
