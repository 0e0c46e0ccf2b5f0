using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Media;

/// <summary>
/// Validates and counts the ICE candidates of one participant. The media server sends packets to each candidate, so a
/// candidate must not name a loopback, link-local or multicast address, or a privileged port.
/// </summary>
/// <param name="allowsLoopback">
/// Whether to accept loopback addresses, because the server itself is on loopback, as in tests.
/// </param>
internal sealed class CandidateFilter(bool allowsLoopback)
{
    /// <summary>The maximum number of distinct endpoints that a participant may name.</summary>
    public const int Max = 20;

    private readonly HashSet<IPEndPoint> _endpoints = [];

    /// <summary>
    /// Returns the candidate in canonical form, or null if it is unusable or the participant has named too many. An
    /// endpoint that was named before is accepted again.
    /// </summary>
    public string? Accept(string candidate)
    {
        if (Rewrite(candidate, allowsLoopback, out var endpoint) is not { } rewritten)
            return null;
        lock (_endpoints)
            return _endpoints.Contains(endpoint) || (_endpoints.Count < Max && _endpoints.Add(endpoint))
                ? rewritten
                : null;
    }

    /// <summary>
    /// Rebuilds a candidate from its validated fields, as in <c>candidate:1 1 udp 2113937151 192.0.2.1 50000 typ
    /// host</c>. Returns null unless it has an allowed IP address literal and an unprivileged UDP port.
    /// </summary>
    public static string? Rewrite(string candidate, bool allowsLoopback, out IPEndPoint endpoint)
    {
        endpoint = new(IPAddress.None, 0);

        // The fields are: foundation, component, transport, priority, address, port, "typ", type, and the rest.
        var fields = candidate.Split(' ', 9);
        if (fields.Length < 8 || !fields[0].StartsWith("candidate:", StringComparison.Ordinal) || fields[6] != "typ")
            return null;
        var foundation = fields[0]["candidate:".Length..];
        var kind = fields[7];
        if (
            foundation.Length is < 1 or > 32
            || !foundation.All(c => char.IsAsciiLetterOrDigit(c) || c is '+' or '/' or '-')
        )
            return null;
        if (
            fields[1] != "1"
            || !fields[2].Equals("udp", StringComparison.OrdinalIgnoreCase)
            || kind is not ("host" or "srflx" or "prflx" or "relay")
        )
            return null;
        if (!uint.TryParse(fields[3], NumberStyles.None, CultureInfo.InvariantCulture, out var priority))
            return null;
        if (
            !int.TryParse(fields[5], NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            || port is < MediaOptionsValidator.PortMin or > 65535
        )
            return null;
        if (!IPAddress.TryParse(fields[4], out var parsed))
            return null;

        // Rebuilding the address from its bytes drops an IPv6 scope id.
        var address = parsed.IsIPv4MappedToIPv6 ? parsed.MapToIPv4() : new IPAddress(parsed.GetAddressBytes());
        if (!IsAllowed(address, allowsLoopback))
            return null;

        endpoint = new(address, port);

        // All types but "host" need a related address, for which a placeholder is enough.
        var anyAddress = address.AddressFamily == AddressFamily.InterNetwork ? "0.0.0.0" : "::";
        var related = kind == "host" ? "" : $" raddr {anyAddress} rport 9";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"candidate:{foundation} 1 udp {priority} {address} {port} typ {kind}{related}"
        );
    }

    private static bool IsAllowed(IPAddress address, bool allowsLoopback)
    {
        if (IPAddress.IsLoopback(address))
            return allowsLoopback;
        if (address.AddressFamily == AddressFamily.InterNetworkV6)
            return !address.IsIPv6LinkLocal
                && !address.IsIPv6SiteLocal
                && !address.IsIPv6Multicast
                && !address.Equals(IPAddress.IPv6Any);
        var bytes = address.GetAddressBytes();
        var isThisNetwork = bytes[0] == 0;
        var isMulticastOrBroadcast = bytes[0] >= 224;
        var isLinkLocal = bytes[0] == 169 && bytes[1] == 254;
        return !isThisNetwork && !isMulticastOrBroadcast && !isLinkLocal;
    }
}
