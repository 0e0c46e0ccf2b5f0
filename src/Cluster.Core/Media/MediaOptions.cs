using System.Collections.Immutable;
using ActorCluster.Common;

namespace ActorCluster.Media;

/// <summary>The settings under <c>Cluster:Media</c>, for the audio and video of conferences on this node.</summary>
public sealed class MediaOptions
{
    /// <summary>
    /// The Janus executable, such as <c>janus</c> or <c>/opt/janus/bin/janus</c>, which the node runs as a child
    /// process. If it is empty (the default), this node has no media server unless <see cref="Sockets"/> is set.
    /// </summary>
    public string Janus { get; set; } = "";

    /// <summary>
    /// The folder with the sockets <c>client.sock</c> and <c>admin.sock</c> of a Janus that is started externally;
    /// empty by default. Set it instead of <see cref="Janus"/>.
    /// </summary>
    public string Sockets { get; set; } = "";

    /// <summary>
    /// The <c>api_secret</c>, <c>admin_secret</c> and <c>admin_key</c> of an external Janus. It is required with
    /// <see cref="Sockets"/>.
    /// </summary>
    public string Secret { get; set; } = "";

    /// <summary>
    /// The IP address at which browsers reach this machine's UDP ports. An address that is not this machine's own is
    /// treated as that of a 1:1 NAT. If it is empty (the default), the machine's own addresses are used.
    /// </summary>
    public string PublicAddress { get; set; } = "";

    /// <summary>
    /// The range of UDP ports for browsers, within 1024 to 65535; <c>20000-40000</c> by default. Each connection takes
    /// one port, and a participant has up to two connections.
    /// </summary>
    public string UdpPorts { get; set; } = "20000-40000";

    /// <summary>
    /// The IP address at which other nodes' media servers reach this machine. Setting it enables media relays, so that
    /// a conference can use several servers. Relays are not encrypted, so use an address in a private network or a VPN.
    /// Empty (the default) disables relays.
    /// </summary>
    public string RelayAddress { get; set; } = "";

    /// <summary>
    /// The range of UDP ports at <see cref="RelayAddress"/>; <c>40001-44000</c> by default. The node takes one port,
    /// and each conference that receives relays takes two, and two more for every 200 relayed streams that it has
    /// received. It must not overlap <see cref="UdpPorts"/>.
    /// </summary>
    public string RelayPorts { get; set; } = "40001-44000";

    /// <summary>
    /// The STUN and TURN servers for browsers, separated by commas, such as <c>stun:stun.example.com,
    /// turn:turn.example.com?transport=udp</c>; none by default.
    /// </summary>
    public string IceServers { get; set; } = "";

    /// <summary>The secret that the TURN servers share with the cluster (coturn: <c>static-auth-secret</c>).</summary>
    public string TurnSecret { get; set; } = "";

    internal bool IsOn => Janus.Length > 0 || Sockets.Length > 0;

    internal ImmutableArray<string> IceServerList => CommaList.Split(IceServers);
}
