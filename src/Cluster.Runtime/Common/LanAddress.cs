using System.Net;

namespace ActorCluster.Common;

/// <summary>Addresses that mean something in a local network alone.</summary>
internal static class LanAddress
{
    /// <param name="host">An address, or a name; names are not looked up.</param>
    public static bool Is(string host) =>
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
