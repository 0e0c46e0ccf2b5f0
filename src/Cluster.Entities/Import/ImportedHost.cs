using System.Net;
using ActorCluster.Common;
using ActorCluster.Persistence;

namespace ActorCluster.Import;

/// <summary>A node that an imported file lists.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Machine">The node's host name or address.</param>
/// <param name="NodeSettings">The settings that apply only to that node.</param>
internal sealed record ImportedHost(string Name, string Machine, Dictionary<string, string> NodeSettings)
{
    /// <summary>The name in the file. It differs from <see cref="Name"/> if it is not a valid node name.</summary>
    public string OriginalName { get; init; } = Name;

    public bool IsLoopback =>
        Machine.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(Machine, out var at) && IPAddress.IsLoopback(at));

    /// <summary>
    /// Returns the only host that a name matches, or null. The name may be a node name or a machine name, with or
    /// without its domain.
    /// </summary>
    public static ImportedHost? Find(IReadOnlyList<ImportedHost> hosts, string name)
    {
        return SingleMatch(h => Same(Normalized(h.OriginalName), Normalized(name)))
            ?? SingleMatch(h => Same(h.Name, name.Replace(':', '-')))
            ?? SingleMatch(h => Same(h.Machine, WithoutPort(name)))
            ?? SingleMatch(h =>
                Same(WithoutDomain(h.Machine), WithoutPort(name)) || Same(h.Machine, WithoutDomain(name))
            );

        ImportedHost? SingleMatch(Func<ImportedHost, bool> matches) =>
            hosts.Where(matches).DistinctBy(h => h.Name).ToList() is [var one] ? one : null;
        static string Normalized(string text) =>
            StoredText.Validate(text) is null && NameForm.Normalize(text) is { Length: > 0 } form ? form : text;
        static bool Same(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);
        static string WithoutPort(string host) => NodeLink.TryParse(host, out var link) ? link.Host : host;
        static string WithoutDomain(string host) =>
            IPAddress.TryParse(WithoutPort(host), out _) ? WithoutPort(host) : WithoutPort(host).Split('.')[0];
    }
}
