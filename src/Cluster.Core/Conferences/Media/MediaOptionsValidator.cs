using System.Globalization;
using System.Net;

namespace ActorCluster.Media;

/// <summary>Validates <see cref="MediaOptions"/>. Each error message names the key, its value and the fix.</summary>
internal static class MediaOptionsValidator
{
    public const int PortMin = 1024;

    public static IEnumerable<string> FindErrors(MediaOptions options)
    {
        if (options.Janus.Length > 0 && options.Sockets.Length > 0)
            yield return $"Cluster:Media has both Janus ({options.Janus}) and Sockets ({options.Sockets}); "
                + "a node has one media server. Remove one.";
        if (options.Sockets.Length > 0 && options.Secret.Length == 0)
            yield return "Cluster:Media:Secret is empty; use the value that the Janus at Cluster:Media:Sockets has "
                + "as api_secret, admin_secret and admin_key.";
        if (options.PublicAddress.Length > 0 && !IsAddress(options.PublicAddress))
            yield return $"Cluster:Media:PublicAddress is '{options.PublicAddress}'; "
                + "use an IP address at which browsers reach this machine, for example 203.0.113.7. "
                + "Janus cannot receive media at 127.0.0.1.";
        if (!TryReadPorts(options.UdpPorts, out _))
            yield return $"Cluster:Media:UdpPorts is '{options.UdpPorts}'; "
                + $"specify the first and the last port, {PortMin} to 65535, for example 20000-40000.";
        foreach (var error in options.RelayAddress.Length > 0 ? FindRelayErrors(options) : [])
            yield return error;
        foreach (var url in options.IceServerList.Where(url => !IsIceServer(url)))
            yield return $"Cluster:Media:IceServers has '{url}'; "
                + "use stun: or turn: and a host, for example turn:turn.example.com:3478.";
        if (options.TurnSecret.Length == 0 && options.IceServerList.Any(IceServer.IsTurn))
            yield return "Cluster:Media:TurnSecret is empty; "
                + "use the shared secret of the TURN servers in Cluster:Media:IceServers "
                + "(coturn: static-auth-secret).";
    }

    public static bool TryReadPorts(string text, out (int First, int Last) ports)
    {
        ports = default;
        var dash = text.IndexOf('-', StringComparison.Ordinal);
        if (dash < 0 || !TryReadPort(text[..dash], out ports.First) || !TryReadPort(text[(dash + 1)..], out ports.Last))
            return false;
        return ports.First >= PortMin && ports.First < ports.Last && ports.Last <= 65535;
    }

    private static IEnumerable<string> FindRelayErrors(MediaOptions options)
    {
        if (!IsAddress(options.RelayAddress) && options.RelayAddress is not ("127.0.0.1" or "::1"))
            yield return $"Cluster:Media:RelayAddress is '{options.RelayAddress}'; "
                + "use an IP address of this machine, for example 10.8.0.2.";
        if (!TryReadPorts(options.RelayPorts, out var relay) || relay.Last - relay.First < 2)
            yield return $"Cluster:Media:RelayPorts is '{options.RelayPorts}'; "
                + $"use at least three ports, starting at {PortMin} or above, for example 40001-44000.";
        else if (
            TryReadPorts(options.UdpPorts, out var browsers)
            && relay.First <= browsers.Last
            && browsers.First <= relay.Last
        )
            yield return $"Cluster:Media:RelayPorts ({options.RelayPorts}) "
                + $"overlaps Cluster:Media:UdpPorts ({options.UdpPorts}); change one.";
    }

    private static bool TryReadPort(string text, out int port) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out port);

    // The parser would read "1" as 0.0.0.1, so only an address in its canonical form is accepted.
    private static bool IsAddress(string text) =>
        IPAddress.TryParse(text, out var address)
        && address.ToString().Equals(text, StringComparison.OrdinalIgnoreCase)
        && !address.Equals(IPAddress.Loopback)
        && !address.Equals(IPAddress.IPv6Loopback)
        && !address.Equals(IPAddress.Any)
        && !address.Equals(IPAddress.IPv6Any);

    private static bool IsIceServer(string url) =>
        new[] { "stun:", "stuns:", "turn:", "turns:" }.Any(scheme =>
            url.StartsWith(scheme, StringComparison.OrdinalIgnoreCase) && url.Length > scheme.Length
        ) && !url.Any(c => char.IsWhiteSpace(c) || c is '"' or '/' or '@');
}
