using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;

namespace ActorCluster.Cli.Sites;

/// <summary>A machine of a site. A server's name is also the name of its node and of its database instance.</summary>
internal sealed record SiteHost(string Name, IPAddress Address);

/// <summary>How HAProxy chooses a node for a client.</summary>
internal enum Balance
{
    /// <summary>The node with the fewest connections. A cookie keeps a browser there.</summary>
    Connection,

    /// <summary>By the client's IP address.</summary>
    Address,
}

/// <summary>
/// The machines that share one address. In a <i>mirror</i>, two servers replicate the database, and a witness breaks
/// ties. The servers of a <i>farm</i> use a database elsewhere.
/// </summary>
/// <param name="Servers">The servers, each with a node.</param>
/// <param name="Witness">A mirror's third machine, which only votes in etcd; null in a farm.</param>
/// <param name="Address">The virtual IP address to which clients connect. It moves between the servers.</param>
/// <param name="Site">
/// The host name that users enter: a DNS name of <paramref name="Address"/>, or the address itself.
/// </param>
internal sealed record SitePlan(IReadOnlyList<SiteHost> Servers, SiteHost? Witness, IPAddress Address, string Site)
{
    private const int FarmServersMax = 32;

    public IReadOnlyList<SiteHost> Hosts => Witness is null ? Servers : [.. Servers, Witness];

    /// <summary>Null if the node on the server with the address gets all clients.</summary>
    public Balance? Balance { get; init; }

    /// <summary>The connection string of a farm's database; null in a mirror.</summary>
    public string? Postgres { get; init; }

    /// <summary>Parses and validates the values from the command line.</summary>
    /// <param name="servers">
    /// Each server as <c>ADDRESS</c> or <c>NAME=ADDRESS</c>. One value may contain several, separated by commas.
    /// </param>
    /// <param name="witness">The witness, in the same form as a server; null for a farm.</param>
    /// <param name="address">The virtual IP address. A prefix length after it is ignored.</param>
    /// <param name="site">A DNS name or its URL; null for none.</param>
    /// <exception cref="RejectionException">A value is invalid.</exception>
    public static SitePlan Parse(IEnumerable<string> servers, string? witness, string address, string? site)
    {
        var serverHosts = servers
            .SelectMany(text => CommaList.Split(text))
            .Select((text, i) => ParseHost("--servers", text, $"server{i + 1}"))
            .ToList();
        var (most, rule) = witness is null
            ? (FarmServersMax, $"a farm has 2 to {FarmServersMax}")
            : (2, "a mirror has two");
        if (serverHosts.Count < 2 || serverHosts.Count > most)
            throw new RejectionException(
                $"--servers names {Output.Count(serverHosts.Count, "server")}, but {rule}: --servers 10.0.0.1,10.0.0.2"
            );
        var virtualAddress = ParseAddress("--address", address);
        var plan = new SitePlan(
            serverHosts,
            witness is null ? null : ParseHost("--witness", witness, "witness"),
            virtualAddress,
            site is null ? $"{virtualAddress}" : ParseSite(site)
        );
        if (FindDuplicate(plan.Hosts.Select(host => $"{host.Address}").Append($"{virtualAddress}")) is { } duplicate)
            throw new RejectionException(
                $"{duplicate} is named twice. Each machine needs its own address, and --address one that none of them has."
            );
        return FindDuplicate(plan.Hosts.Select(host => host.Name)) is { } name
            ? throw new RejectionException($"two hosts are called {name}. Give each its own name.")
            : plan;
    }

    private static string? FindDuplicate(IEnumerable<string> texts) =>
        texts.CountBy(text => text).FirstOrDefault(text => text.Value > 1).Key;

    private static SiteHost ParseHost(string flag, string text, string defaultName)
    {
        var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
        var name = parts.Length == 2 ? parts[0].ToLowerInvariant() : defaultName;
        if (!PlainName.IsValid(name) || name.Length > 63) // PostgreSQL would truncate a longer standby name.
            throw new RejectionException(
                $"{flag} has the name '{name}'; give 1 to 63 letters, digits, '-', '_' or '.'."
            );
        var address = ParseAddress(flag, parts[^1]);
        return IPAddress.IsLoopback(address)
            ? throw new RejectionException($"{flag} has {address}, which other machines cannot reach.")
            : new SiteHost(name, address);
    }

    /// <summary>
    /// Parses a unicast IPv4 address. Only the canonical form is accepted, because .NET would read <c>10.1</c> as
    /// 10.0.0.1, and <c>010</c> as 8.
    /// </summary>
    private static IPAddress ParseAddress(string flag, string text)
    {
        var withoutPrefix = text.Split('/')[0].Trim();
        if (IPAddress.TryParse(withoutPrefix, out var address) && $"{address}" == withoutPrefix && IsUnicastV4(address))
            return address;
        throw new RejectionException(
            $"{flag} has '{text}'; give a host's IPv4 address, such as 10.0.0.1. A failover must not depend on DNS."
        );
    }

    private static bool IsUnicastV4(IPAddress address) =>
        address.AddressFamily == AddressFamily.InterNetwork && address.GetAddressBytes()[0] is > 0 and < 224;

    private static string ParseSite(string text)
    {
        var withScheme = text.Contains("://", StringComparison.Ordinal) ? text.Trim() : $"https://{text.Trim()}";
        if (Uri.TryCreate(withScheme, UriKind.Absolute, out var url) && IsBareHttpsName(url))
            return url.IdnHost;
        throw new RejectionException(
            $"--site is '{text}'; give a DNS name without a port or a path, such as chat.example.com."
        );
    }

    private static bool IsBareHttpsName(Uri url) =>
        url
            is {
                Scheme: "https",
                HostNameType: UriHostNameType.Dns,
                IsDefaultPort: true,
                PathAndQuery: "/",
                UserInfo: ""
            };
}
