using System.Net;
using System.Text.RegularExpressions;

namespace ActorCluster.Membership;

/// <summary>
/// Validates the addresses of witnesses, which are external systems that a side of a network partition must reach in
/// order to survive.
/// </summary>
internal static partial class WitnessAddress
{
    /// <summary>
    /// Whether the witness is the cluster's own database. That witness needs no probe, because a node decides about a
    /// partition only right after it has read the database.
    /// </summary>
    public static bool IsStore(string witness) => witness.Equals("store", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns how to fix the address; null if it is valid.</summary>
    public static string? FindError(string witness)
    {
        if (IsStore(witness))
            return null;
        if (
            !Uri.TryCreate(witness, UriKind.Absolute, out var url)
            || url is not ({ Scheme: "http" or "https" or "file" } or { Scheme: "tcp", Port: > 0 })
        )
            return "give http://host/, https://host/, tcp://host:port, file:///path or store";
        if (url.UserInfo.Length > 0)
            return "give it without a user name and password";
        return IPAddress.TryParse(url.IdnHost, out var address) && IsLinkLocal(address)
            ? "give an address that is not link-local"
            : null;
    }

    /// <summary>
    /// Whether an address is link-local. Such addresses are rejected for two reasons. Each side of a network partition
    /// may reach a different machine under the same link-local address, and cloud providers serve a machine's
    /// credentials at such an address.
    /// </summary>
    public static bool IsLinkLocal(IPAddress address) =>
        address.IsIPv6LinkLocal
        || (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).GetAddressBytes() is [169, 254, _, _];

    /// <summary>
    /// Returns the address without credentials and query, because the node's status shows the address, and can be read
    /// without signing in.
    /// </summary>
    public static string Redact(string witness) => Secrets().Replace(witness, "");

    [GeneratedRegex(@"(?<=//)[^/]*@|\?.*")]
    private static partial Regex Secrets();
}
