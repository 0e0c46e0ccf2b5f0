using System.Net;

namespace ActorCluster.Sample.SignIn;

/// <summary>The settings under <c>SignIn:Proxy</c>, for a reverse proxy in front of this server.</summary>
internal sealed class ProxyOptions
{
    /// <summary>
    /// The addresses or networks of all reverse proxies, such as <c>10.0.0.5, 192.168.1.0/24</c>. The node trusts
    /// <c>X-Forwarded-For</c> and <c>X-Forwarded-Proto</c> only from these.
    /// </summary>
    public IPNetwork[] From { get; private set; } = [];

    /// <summary>
    /// The header in which the proxy names a user that it has authenticated. It requires <c>From</c>. The proxy's user
    /// <c>ann</c> gets the id <c>@ann</c>. A request with this header from any other address gets 403.
    /// </summary>
    public string Header { get; set; } = "";

    /// <summary>
    /// The header and value that grant admin rights, such as <c>X-Forwarded-Groups=chat-admins</c>. Without it, the
    /// proxy's users are never admins.
    /// </summary>
    public AdminRule? Admin { get; set; }

    /// <summary>Returns whether the address belongs to the proxy.</summary>
    public bool IsProxyAddress(IPAddress? address)
    {
        if (address is null || From.Length == 0)
            return false;
        var unmapped = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return Array.Exists(From, network => network.Contains(unmapped));
    }

    /// <summary>
    /// Adds the proxy's addresses or networks from a comma-separated list. Returns false, and adds nothing, if an entry
    /// is invalid.
    /// </summary>
    public bool TryAddNetworks(string list)
    {
        var entries = list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var networks = new List<IPNetwork>();
        foreach (var entry in entries)
        {
            if (IPAddress.TryParse(entry, out var address))
                networks.Add(new IPNetwork(address, address.GetAddressBytes().Length * 8));
            else if (IPNetwork.TryParse(entry, out var network))
                networks.Add(network);
            else
                return false;
        }
        From = [.. From, .. networks];
        return true;
    }

    public IEnumerable<string> Validate()
    {
        if (Header.Length > 0 && From.Length == 0)
            yield return $"Proxy:Header is '{Header}', but Proxy:From is missing: any client could send it. "
                + "Give the proxy's address.";
        if (Admin is not null && Header.Length == 0)
            yield return "Proxy:Admin needs Proxy:Header, by which the proxy names the user.";
    }
}
