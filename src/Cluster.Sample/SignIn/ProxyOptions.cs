using System.Net;

namespace ActorCluster.Sample.SignIn;

/// <summary>A proxy before this server.</summary>
internal sealed class ProxyOptions
{
    private IPNetwork[] _from = [];

    /// <summary>The header in which it names the user that it has signed in; empty: it signs in nobody.</summary>
    public string Header { get; set; } = "";

    /// <summary>The header by which it tells of an admin; null: it tells of none.</summary>
    public AdminRule? Admin { get; set; }

    /// <summary>Whether requests from that address come through it.</summary>
    public bool IsAt(IPAddress? address)
    {
        if (address is null || _from.Length == 0)
            return false;
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return Array.Exists(_from, network => network.Contains(plain));
    }

    /// <summary>Takes its addresses or networks, separated by commas; false where one is neither.</summary>
    public bool TakeFrom(string list)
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
        _from = [.. _from, .. networks];
        return true;
    }

    public IEnumerable<string> Faults()
    {
        if (Header.Length > 0 && _from.Length == 0)
            yield return $"Proxy:Header is '{Header}', but Proxy:From is missing: anybody could send it. Give the proxy's address.";
        if (Admin is not null && Header.Length == 0)
            yield return "Proxy:Admin needs Proxy:Header, by which the proxy names the user.";
    }
}
