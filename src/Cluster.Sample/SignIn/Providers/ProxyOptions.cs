using System.Net;

namespace ActorCluster.Sample.SignIn;

/// <summary>The settings under <c>SignIn:Proxy</c>, for a reverse proxy in front of this server.</summary>
internal sealed class ProxyOptions
{
    private IPNetwork[] _networks = [];

    /// <summary>
    /// The header in which the proxy names the authenticated user. Empty if the proxy does not authenticate users.
    /// </summary>
    public string Header { get; set; } = "";

    /// <summary>The header that marks a user as an admin. If it is null, the proxy's users are never admins.</summary>
    public AdminRule? Admin { get; set; }

    /// <summary>Returns whether the address belongs to the proxy.</summary>
    public bool IsProxyAddress(IPAddress? address)
    {
        if (address is null || _networks.Length == 0)
            return false;
        var unmapped = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return Array.Exists(_networks, network => network.Contains(unmapped));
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
        _networks = [.. _networks, .. networks];
        return true;
    }

    public IEnumerable<string> Validate()
    {
        if (Header.Length > 0 && _networks.Length == 0)
            yield return $"Proxy:Header is '{Header}', but Proxy:From is missing: any client could send it. "
                + "Give the proxy's address.";
        if (Admin is not null && Header.Length == 0)
            yield return "Proxy:Admin needs Proxy:Header, by which the proxy names the user.";
    }
}
