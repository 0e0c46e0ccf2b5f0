using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;

namespace ActorCluster.Cli.Mirror;

/// <summary>A machine of the mirror. A server's name is also that of its node and of its database.</summary>
internal sealed record MirrorHost(string Name, IPAddress Address);

/// <summary>The machines of a mirror, and where its clients go.</summary>
/// <param name="Servers">Two, each with a node and PostgreSQL.</param>
/// <param name="Witness">Has only the third vote.</param>
/// <param name="Address">Moves between the servers.</param>
/// <param name="Site">What users type: a DNS name of <paramref name="Address"/>, or the address itself.</param>
internal sealed record MirrorPlan(IReadOnlyList<MirrorHost> Servers, MirrorHost Witness, IPAddress Address, string Site)
{
    public IReadOnlyList<MirrorHost> Hosts => [.. Servers, Witness];

    /// <param name="servers">Each as <c>ADDRESS</c> or <c>NAME=ADDRESS</c>; one text may have both, separated by a comma.</param>
    /// <param name="witness">In the same form.</param>
    /// <param name="address">A prefix length after it is ignored.</param>
    /// <param name="site">A DNS name or its URL; null for none.</param>
    /// <exception cref="RefusalException">What is wrong.</exception>
    public static MirrorPlan Parse(IEnumerable<string> servers, string witness, string address, string? site)
    {
        var named = servers
            .SelectMany(text => CommaList.Split(text))
            .Select((text, i) => HostOf("--servers", text, $"server{i + 1}"))
            .ToList();
        if (named.Count != 2)
            throw new RefusalException($"--servers names {named.Count}; a mirror has two: --servers 10.0.0.1,10.0.0.2");
        var shared = AddressOf("--address", address);
        var plan = new MirrorPlan(
            named,
            HostOf("--witness", witness, "witness"),
            shared,
            site is null ? $"{shared}" : SiteOf(site)
        );
        if (Twice(plan.Hosts.Select(host => $"{host.Address}").Append($"{shared}")) is { } repeated)
            throw new RefusalException(
                $"{repeated} is named twice. A mirror needs three machines, and an address that none of them has."
            );
        return Twice(plan.Hosts.Select(host => host.Name)) is { } name
            ? throw new RefusalException($"two hosts are called {name}. Give each its own name.")
            : plan;
    }

    private static string? Twice(IEnumerable<string> texts) =>
        texts.CountBy(text => text).FirstOrDefault(text => text.Value > 1).Key;

    private static MirrorHost HostOf(string flag, string text, string otherwise)
    {
        var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
        var name = parts.Length == 2 ? parts[0].ToLowerInvariant() : otherwise;
        if (!PlainName.Is(name) || name.Length > 63) // PostgreSQL would cut the standby's name short.
            throw new RefusalException($"{flag} has the name '{name}'; give 1 to 63 letters, digits, '-', '_' or '.'.");
        var address = AddressOf(flag, parts[^1]);
        return IPAddress.IsLoopback(address)
            ? throw new RefusalException($"{flag} has {address}, which other machines cannot reach.")
            : new MirrorHost(name, address);
    }

    /// <summary>Only the usual form: .NET would read <c>10.1</c> as 10.0.0.1, and <c>010</c> as 8.</summary>
    private static IPAddress AddressOf(string flag, string text) =>
        text.Split('/')[0].Trim() is var plain
        && IPAddress.TryParse(plain, out var address)
        && $"{address}" == plain
        && address.AddressFamily == AddressFamily.InterNetwork
        && address.GetAddressBytes()[0] is > 0 and < 224
            ? address
            : throw new RefusalException(
                $"{flag} has '{text}'; give a host's IPv4 address, such as 10.0.0.1. A mirror does not depend on DNS."
            );

    private static string SiteOf(string text) =>
        Uri.TryCreate(
            text.Contains("://", StringComparison.Ordinal) ? text.Trim() : $"https://{text.Trim()}",
            UriKind.Absolute,
            out var url
        )
        && url
            is {
                Scheme: "https",
                HostNameType: UriHostNameType.Dns,
                IsDefaultPort: true,
                PathAndQuery: "/",
                UserInfo: ""
            }
            ? url.IdnHost
            : throw new RefusalException(
                $"--site is '{text}'; give a DNS name without a port or a path, such as chat.example.com."
            );
}
