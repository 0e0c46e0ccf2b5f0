using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorCluster.Storage;

/// <summary>
/// Parses one host of a connection string: a name, an address or the folder of a Unix socket, with or without a port.
/// </summary>
internal static partial class PostgresHostName
{
    /// <summary>Whether the host is a Unix socket: a folder, or a name in Linux's abstract namespace.</summary>
    public static bool IsSocket(string host) => host.StartsWith('@') || Path.IsPathRooted(host);

    /// <summary>Whether the host is the socket file itself, which users often give instead of its folder.</summary>
    public static bool IsSocketFile(string host) => SocketFile().IsMatch(host);

    /// <summary>
    /// Splits a host into name and port. An IPv6 address has a port only after brackets, and is returned without them.
    /// </summary>
    public static (string Name, int? Port) Split(string host)
    {
        var parts = (IsSocketFile(host) ? SocketFile() : WithPort()).Match(host);
        var name = parts.Groups["name"].Value;
        var hasPort = parts.Success && (IsSocket(name) || !IsBareIPv6(name));
        return hasPort
            ? (Unbracketed(name), int.Parse(parts.Groups["port"].Value, CultureInfo.InvariantCulture))
            : (Unbracketed(host), null);
    }

    public static string Join(string name, string port) =>
        !IsSocket(name) && IsBareIPv6(name) ? $"[{name}]:{port}" : $"{name}:{port}";

    private static bool IsBareIPv6(string name) =>
        name.Contains(':', StringComparison.Ordinal) && !name.StartsWith('[');

    private static string Unbracketed(string name) => name is ['[', .. var address, ']'] ? address : name;

    [GeneratedRegex("^(?<name>.*):(?<port>[0-9]{1,5})$")]
    private static partial Regex WithPort();

    [GeneratedRegex(@"^(?<name>.+)[/\\]\.s\.PGSQL\.(?<port>[0-9]{1,5})$")]
    private static partial Regex SocketFile();
}
