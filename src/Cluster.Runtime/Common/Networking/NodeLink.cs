using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Common;

/// <summary>The host and port at which other nodes connect to a node.</summary>
internal readonly record struct NodeLink(string Host, int Port)
{
    /// <summary>Returns <c>host:port</c>, with an IPv6 address in brackets.</summary>
    public static string Format(string host, int port) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(host.Count(':') > 1 && !host.StartsWith('[') ? $"[{host}]" : host)}:{port}"
        );

    /// <summary>Whether only its own machine can reach the actor system at this address.</summary>
    public static bool IsLoopback(string address) =>
        TryParse(address[(address.LastIndexOf('@') + 1)..], out var link)
        && (
            IPAddress.TryParse(link.Host, out var literal)
                ? IPAddress.IsLoopback(literal)
                : link.Host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Parses <c>host:port</c>. An IPv6 address must be in brackets.</summary>
    public static bool TryParse(string text, out NodeLink link)
    {
        link = default;
        if (
            text.LastIndexOf(':') is not (> 0 and var colon)
            || !ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port)
        )
            return false;
        var host = text[..colon];
        // Without brackets, the end of an IPv6 address would be mistaken for a port.
        if (host is ['[', .. var address, ']'] && address.Contains(':', StringComparison.Ordinal))
            host = address;
        else if (host.Contains(':', StringComparison.Ordinal))
            return false;
        if (Uri.CheckHostName(host) == UriHostNameType.Unknown)
            return false;
        link = new NodeLink(host, port);
        return true;
    }

    /// <summary>
    /// Tries to listen at the address, so that the start can fail early. Returns the error; null if listening works, or
    /// if the text is invalid or has port 0.
    /// </summary>
    public static string? FindListenError(string key, string text)
    {
        if (!TryParse(text, out var link) || link.Port == 0)
            return null;
        try
        {
            var address = IPAddress.TryParse(link.Host, out var literal) ? literal : Dns.GetHostAddresses(link.Host)[0];
            using var listener = new TcpListener(address, link.Port);
            listener.Start();
            return null;
        }
        catch (SocketException cause) when (cause.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return $"Cluster:Node:{key} is '{text}', which another process uses. "
                + "Stop that process, or give a free port.";
        }
        catch (SocketException cause)
        {
            return $"Cluster:Node:{key} is '{text}', on which this machine cannot listen: "
                + $"{cause.Message.TrimEnd('.')}. Give an address of this machine.";
        }
    }
}
