using System.Text;
using Akka.Actor;

namespace ActorCluster.Links;

/// <summary>A connection to one node through another. Its first frame is a zero, with which none of Akka.Remote's begins, and the address; a zero comes back once that is reached.</summary>
internal static class Passage
{
    /// <summary>To whom a first frame wants; null where it is for this node.</summary>
    public static string? TargetOf(byte[] first) =>
        first is [0, .. var address] ? Encoding.UTF8.GetString(address) : null;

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
            connection.Write([0, .. Encoding.UTF8.GetBytes(LinkWays.KeyOf(to))]);
            await connection.FlushAsync(cancel).ConfigureAwait(false);
            return await connection.ReadOneAsync(cancel).ConfigureAwait(false) is [0]
                ? connection
                : throw new IOException($"{through} passes nothing on.");
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>On the node in the middle, until either end hangs up.</summary>
    public static async Task CarryAsync(Connection caller, Connection target, CancellationToken stop)
    {
        caller.Write([0]);
        await caller.FlushAsync(stop).ConfigureAwait(false);
        await Task.WhenAny(caller.PassToAsync(target, stop), target.PassToAsync(caller, stop)).ConfigureAwait(false);
    }
}
