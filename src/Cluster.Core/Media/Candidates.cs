using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Media;

/// <summary>
/// Addresses at which a person says that he can be reached. The server sends to each of them, so nobody may name this machine, what only it can see, or a port of a service.
/// </summary>
/// <param name="takesLoopback">The server itself is on loopback, in tests.</param>
internal sealed class Candidates(bool takesLoopback)
{
    /// <summary>Different ones that a person may name.</summary>
    public const int Max = 20;

    private readonly HashSet<IPEndPoint> _named = [];

    /// <summary>The candidate in words of our own; null where the server has no use for it, or too many were named. One that was named before is taken again.</summary>
    public string? Take(string candidate)
    {
        if (Rewrite(candidate, takesLoopback, out var place) is not { } rewritten)
            return null;
        lock (_named)
            return _named.Contains(place) || (_named.Count < Max && _named.Add(place)) ? rewritten : null;
    }

    /// <summary>As <c>candidate:1 1 udp 2113937151 192.0.2.1 50000 typ host</c>; null for all that is no address literal with a high UDP port, reachable from outside.</summary>
    public static string? Rewrite(string candidate, bool takesLoopback, out IPEndPoint place)
    {
        place = new(IPAddress.None, 0);
        var words = candidate.Split(' ', 9);
        if (words.Length < 8 || !words[0].StartsWith("candidate:", StringComparison.Ordinal) || words[6] != "typ")
            return null;
        var (foundation, kind) = (words[0]["candidate:".Length..], words[7]);
        if (
            foundation.Length is < 1 or > 32
            || !foundation.All(c => char.IsAsciiLetterOrDigit(c) || c is '+' or '/' or '-')
        )
            return null;
        if (
            words[1] != "1"
            || !words[2].Equals("udp", StringComparison.OrdinalIgnoreCase)
            || kind is not ("host" or "srflx" or "prflx" or "relay")
        )
            return null;
        if (!uint.TryParse(words[3], NumberStyles.None, CultureInfo.InvariantCulture, out var priority))
            return null;
        if (
            !int.TryParse(words[5], NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            || port is < MediaOptionsValidator.PortMin or > 65535
        )
            return null;
        if (!IPAddress.TryParse(words[4], out var read))
            return null;
        var address = read.IsIPv4MappedToIPv6 ? read.MapToIPv4() : new IPAddress(read.GetAddressBytes()); // Without a zone.
        if (!IsReachable(address, takesLoopback))
            return null;

        place = new(address, port);
        var behind =
            kind == "host" ? ""
            : address.AddressFamily == AddressFamily.InterNetwork ? " raddr 0.0.0.0 rport 9"
            : " raddr :: rport 9";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"candidate:{foundation} 1 udp {priority} {address} {port} typ {kind}{behind}"
        );
    }

    private static bool IsReachable(IPAddress address, bool takesLoopback)
    {
        if (IPAddress.IsLoopback(address))
            return takesLoopback;
        if (address.AddressFamily == AddressFamily.InterNetworkV6)
            return !address.IsIPv6LinkLocal
                && !address.IsIPv6SiteLocal
                && !address.IsIPv6Multicast
                && !address.Equals(IPAddress.IPv6Any);
        var bytes = address.GetAddressBytes();
        return bytes[0] is not 0 and < 224 && !(bytes[0] == 169 && bytes[1] == 254); // This host, multicast and broadcast, link-local.
    }
}
