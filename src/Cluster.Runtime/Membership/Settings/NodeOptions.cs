using ActorCluster.Common;
using ActorCluster.Settings;

namespace ActorCluster.Hosting;

/// <summary>The settings of this node.</summary>
public sealed class NodeOptions
{
    /// <summary>
    /// The node's unique name: 1 to 64 ASCII letters, digits, <c>-</c>, <c>_</c> and <c>.</c>, the first a letter or
    /// digit. With <c>WithClusterNode</c>, a <c>*</c> at the end is replaced by eight characters that differ in each
    /// process.
    /// </summary>
    /// <value>The machine's name; <c>node1</c> in the sample server</value>
    public string Name { get; set; } = Environment.MachineName;

    /// <summary>
    /// The <c>host:port</c> at which other nodes reach this one. Port 0 selects a free port. A loopback address works
    /// only for nodes on one machine, and <c>0.0.0.0</c> is rejected.
    /// </summary>
    public string Link { get; set; } = "127.0.0.1:0";

    /// <summary>
    /// The host name or IP address at which other nodes reach this one, such as a pod's address. An IPv6 address needs
    /// no brackets. If it is set, it and <c>Node:LinkPort</c> replace <c>Node:Link</c>.
    /// </summary>
    public string LinkHost { get; set; } = "";

    /// <summary>The port that goes with <c>Node:LinkHost</c>, or 0 for a free one.</summary>
    public int LinkPort { get; set; } = 8091;

    /// <summary>
    /// The <c>host:port</c> on which this node listens for other nodes, such as <c>0.0.0.0:8091</c> in a container
    /// whose port is mapped.
    /// </summary>
    /// <value>The value of <c>Node:Link</c></value>
    public string Bind { get; set; } = "";

    /// <summary>The URL at which clients reach this node.</summary>
    /// <value>The web server's first listening address; in the sample server, <c>PublicUrl</c> if that is set</value>
    /// <remarks>
    /// Listening addresses may be hidden behind a proxy. So a client is told the listening addresses of other nodes
    /// only if it has connected directly to this node's listening address.
    /// </remarks>
    public string Clients { get; set; } = "";

    /// <summary>
    /// Which kinds of work the node takes, until an operator changes that: <c>Worker</c>, <c>Controller</c>,
    /// <c>FrontEnd</c> or <c>BackEnd</c>.
    /// </summary>
    public NodeMode Mode { get; set; }

    /// <summary>
    /// If true, the node announces no private or <c>.local</c> address to clients, and is the last choice for
    /// controllers. If it carries audio and video, it starts only if <c>Media:PublicAddress</c> is a public IP address.
    /// </summary>
    /// <remarks>
    /// Clients are still told the addresses that an imported <c>cam.ini</c> lists, even private ones. If that file
    /// lists the node by a private address or a host name, the node needs no public <c>Media:PublicAddress</c>.
    /// </remarks>
    public bool DisableLan { get; set; }

    /// <summary>The clock of rooms, presence, retention, diagnostics, jobs and backups, which tests replace.</summary>
    /// <remarks>
    /// It is never the application's <see cref="TimeProvider"/>, which may stand still. Heartbeats, leases, terms and
    /// the time limits of calls use real time, because other processes and Akka's failure detector rely on them.
    /// </remarks>
    internal TimeProvider Clock { get; set; } = TimeProvider.System;

    /// <summary>
    /// Whether a settings file that was imported from another product lists <see cref="Clients"/> as an address for
    /// clients. The address is then announced even if it is in a local network and <see cref="DisableLan"/> is set.
    /// </summary>
    internal bool IsListed { get; set; }

    /// <summary>Whether <see cref="Name"/> was made from a pattern, so that no later process has it.</summary>
    internal bool HasGeneratedName { get; set; }

    /// <summary>The node's Akka.Cluster roles, separated by commas.</summary>
    public string Roles { get; set; } = "";

    /// <summary>
    /// The node's zone, or empty for none. A zone is a group of nodes with a fast network between them;
    /// <c>Placement:Links</c> sets the bandwidth between zones.
    /// </summary>
    public string Zone { get; set; } = "";

    /// <summary>
    /// The node's relative capacity, 0.01 to 100. Set it to half the number of cores. It determines the node's share of
    /// the shards of rooms, presence and entities, and the load that its media server may carry.
    /// </summary>
    public double Capacity { get; set; } = 1;

    /// <summary>
    /// How long the database may be continuously unavailable before this node's process exits with code 76, so that a
    /// supervisor restarts it and it may reach the database by another route: 1 s to 30 days, or 0 for no limit.
    /// </summary>
    public TimeSpan FrozenMax { get; set; } = TimeSpan.Zero;

    /// <summary>The settings that <see cref="Link"/> came from, for error messages.</summary>
    internal string LinkKey => LinkHost.Length > 0 ? $"{nameof(LinkHost)} with {nameof(LinkPort)}" : nameof(Link);

    internal IEnumerable<string> Validate()
    {
        if (!PlainName.IsValid(Name))
            yield return $"Cluster:Node:Name is '{Name}'; {PlainName.FixHint}.";
        if (Clients.Length > 0 && !IsWebUrl(Clients))
            yield return $"Cluster:Node:Clients is '{Clients}'; "
                + "give an http or https URL, for example http://node1:8080.";
        if (Capacity is not (>= 0.01 and <= 100))
            yield return $"Cluster:Node:Capacity is {Capacity}; give 0.01 to 100.";
        if (FrozenMax != TimeSpan.Zero && (FrozenMax < TimeSpan.FromSeconds(1) || FrozenMax > TimeSpan.FromDays(30)))
            yield return $"Cluster:Node:FrozenMax is {FrozenMax}; "
                + "give 1 second to 30 days, for example 00:05:00, or 0 for no limit.";
    }

    internal static bool IsWebUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";
}
