using ActorCluster.Common;
using ActorCluster.Settings;

namespace ActorCluster.Hosting;

/// <summary>This node.</summary>
public sealed class NodeOptions
{
    /// <summary>Unique name, 1 to 64 letters, digits, '-', '_' and '.', the first a letter or digit; the machine's name by default.</summary>
    public string Name { get; set; } = Environment.MachineName;

    /// <summary><c>host:port</c> at which other nodes reach this one; port 0 takes a free one.</summary>
    public string Link { get; set; } = "127.0.0.1:0";

    /// <summary>URL at which clients reach this node; empty: clients are told of other nodes only.</summary>
    public string Clients { get; set; } = "";

    /// <summary>What it is for, until an operator says otherwise.</summary>
    public NodeMode Mode { get; set; }

    /// <summary>It announces no address of a local network, for clients or media, and comes last for controllers.</summary>
    public bool DisableLan { get; set; }

    /// <summary>An imported file lists <see cref="Clients"/> as an address for clients, so it is announced even if it is one of a local network.</summary>
    internal bool IsListed { get; set; }

    /// <summary>Roles of the node's actor system, separated by commas.</summary>
    public string Roles { get; set; } = "";

    /// <summary>Zone, empty for none: nodes with a fast network between them. <c>Placement:Links</c> says what the links between zones carry.</summary>
    public string Zone { get; set; } = "";

    /// <summary>What this node's media server carries, 0.01 to 100; 1 is a machine of two cores.</summary>
    public double Capacity { get; set; } = 1;

    /// <summary>How long this node may miss its store on end before its process ends with code 76, so that a supervisor starts it again: by then it may reach the store by another way.
    /// 1 s to 30 days; 0, the default, for as long as it takes.</summary>
    public TimeSpan FrozenMax { get; set; } = TimeSpan.Zero;

    internal IEnumerable<string> Faults()
    {
        if (!PlainName.Is(Name))
            yield return $"Cluster:Node:Name is '{Name}'; {PlainName.Mend}.";
        if (Clients.Length > 0 && !IsWebUrl(Clients))
            yield return $"Cluster:Node:Clients is '{Clients}'; give an http or https URL, for example http://camserver1:8080.";
        if (Capacity is not (>= 0.01 and <= 100))
            yield return $"Cluster:Node:Capacity is {Capacity}; give 0.01 to 100.";
        if (FrozenMax != TimeSpan.Zero && (FrozenMax < TimeSpan.FromSeconds(1) || FrozenMax > TimeSpan.FromDays(30)))
            yield return $"Cluster:Node:FrozenMax is {FrozenMax}; give 1 second to 30 days, for example 00:05:00, or 0 for no limit.";
    }

    internal static bool IsWebUrl(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";
}
