using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;

namespace ActorCluster.Cli.Mirror;

/// <summary>A machine of a mirror. A server's name is also the name of its node and of its database instance.</summary>
internal sealed record MirrorHost(string Name, IPAddress Address);

/// <summary>
/// The machines and addresses of a mirror: two servers that replicate the database, and a witness that breaks ties.
/// </summary>
/// <param name="Servers">The two servers, each with a node and PostgreSQL.</param>
/// <param name="Witness">The third machine, which only votes in etcd.</param>
/// <param name="Address">The virtual IP address to which clients connect. It moves between the servers.</param>
/// <param name="Site">
/// The host name that users enter: a DNS name of <paramref name="Address"/>, or the address itself.
/// </param>
internal sealed record MirrorPlan(IReadOnlyList<MirrorHost> Servers, MirrorHost Witness, IPAddress Address, string Site)
{
    public IReadOnlyList<MirrorHost> Hosts => [.. Servers, Witness];

    /// <summary>Parses and validates the values from the command line.</summary>
    /// <param name="servers">
    /// Each server as <c>ADDRESS</c> or <c>NAME=ADDRESS</c>. One value may contain both servers, separated by a comma.
    /// </param>
    /// <param name="witness">The witness, in the same form as a server.</param>
    /// <param name="address">The virtual IP address. A prefix length after it is ignored.</param>
    /// <param name="site">A DNS name or its URL; null for none.</param>
    /// <exception cref="RejectionException">A value is invalid.</exception>
    public static MirrorPlan Parse(IEnumerable<string> servers, string witness, string address, string? site)
    {
        var serverHosts = servers
            .SelectMany(text => CommaList.Split(text))
            .Select((text, i) => ParseHost("--servers", text, $"server{i + 1}"))
            .ToList();
        if (serverHosts.Count != 2)
            throw new RejectionException(
                $"--servers names {serverHosts.Count} servers, but a mirror has two: --servers 10.0.0.1,10.0.0.2"
            );
        var virtualAddress = ParseAddress("--address", address);
        var plan = new MirrorPlan(
            serverHosts,
            ParseHost("--witness", witness, "witness"),
            virtualAddress,
            site is null ? $"{virtualAddress}" : ParseSite(site)
        );
        if (FindDuplicate(plan.Hosts.Select(host => $"{host.Address}").Append($"{virtualAddress}")) is { } duplicate)
            throw new RejectionException(
                $"{duplicate} is named twice. A mirror needs three machines, and an address that none of them has."
            );
        return FindDuplicate(plan.Hosts.Select(host => host.Name)) is { } name
            ? throw new RejectionException($"two hosts are called {name}. Give each its own name.")
            : plan;
    }

    private static string? FindDuplicate(IEnumerable<string> texts) =>
        texts.CountBy(text => text).FirstOrDefault(text => text.Value > 1).Key;

    private static MirrorHost ParseHost(string flag, string text, string defaultName)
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
            : new MirrorHost(name, address);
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
            $"{flag} has '{text}'; give a host's IPv4 address, such as 10.0.0.1. A mirror does not depend on DNS."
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
