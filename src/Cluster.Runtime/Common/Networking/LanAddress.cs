using System.Net;

namespace ActorCluster.Common;

/// <summary>
/// Recognizes addresses that are valid only in a local network: private and link-local IP addresses, and <c>.local</c>
/// names.
/// </summary>
internal static class LanAddress
{
    /// <param name="host">An IP address or a host name. Names are not resolved.</param>
    public static bool IsLocal(string host) =>
        IPAddress.TryParse(host, out var address)
            ? address.IsIPv6UniqueLocal
                || address.IsIPv6LinkLocal
                || address.IsIPv6SiteLocal
                || (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).GetAddressBytes()
                    is [10, _, _, _]
                        or [172, >= 16 and < 32, _, _]
                        or [192, 168, _, _]
                        or [169, 254, _, _]
            : host.EndsWith(".local", StringComparison.OrdinalIgnoreCase);
}
