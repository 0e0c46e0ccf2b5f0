using System.Collections.Immutable;
using ActorCluster.Common;

namespace ActorCluster.Media;

/// <summary>The audio and video of conferences on this node.</summary>
public sealed class MediaOptions
{
    /// <summary>
    /// The Janus executable, such as <c>janus</c> or <c>/opt/janus/bin/janus</c>, which the node runs as a child
    /// process. Without it or <c>Sockets</c>, the node carries no audio or video.
    /// </summary>
    public string Janus { get; set; } = "";

    /// <summary>
    /// The folder with the sockets <c>client.sock</c> and <c>admin.sock</c> of a Janus that you start yourself. Set it
    /// instead of <c>Janus</c>; a node with both does not start.
    /// </summary>
    public string Sockets { get; set; } = "";

    /// <summary>
    /// The <c>api_secret</c>, <c>admin_secret</c> and <c>admin_key</c> of a Janus that you start yourself. It is
    /// required with <c>Sockets</c>.
    /// </summary>
    public string Secret { get; set; } = "";

    /// <summary>
    /// The IP address at which browsers reach this machine's UDP ports. Behind a 1:1 NAT, give the external address. A
    /// loopback address is rejected.
    /// </summary>
    /// <value>All local addresses</value>
    /// <remarks>An address that is not this machine's own is treated as that of a 1:1 NAT.</remarks>
    public string PublicAddress { get; set; } = "";

    /// <summary>
    /// The range of UDP ports for browsers, within 1024 to 65535. Each connection takes one port, and a participant has
    /// up to two connections.
    /// </summary>
    public string UdpPorts { get; set; } = "20000-40000";

    /// <summary>
    /// The IP address at which other nodes' media servers reach this machine. Setting it enables media relays, so that
    /// a conference can use several servers. Relays are not encrypted, so use an address in a private network or a VPN.
    /// </summary>
    /// <value>No media relays</value>
    /// <remarks>If you start Janus yourself, such as in a container, it must have this address too.</remarks>
    public string RelayAddress { get; set; } = "";

    /// <summary>
    /// The range of UDP ports for media relays at <c>RelayAddress</c>. It must not overlap <c>UdpPorts</c>. The node
    /// takes one port. Each conference that receives relays takes two, and two more for every 200 relayed streams that
    /// it has received since it began.
    /// </summary>
    public string RelayPorts { get; set; } = "40001-44000";

    /// <summary>
    /// The STUN and TURN servers for browsers behind strict firewalls, separated by commas, such as
    /// <c>stun:stun.example.com,turn:turn.example.com?transport=udp</c>.
    /// </summary>
    public string IceServers { get; set; } = "";

    /// <summary>
    /// The secret that the TURN servers share with the cluster (coturn: <c>static-auth-secret</c>). It is required if
    /// <c>IceServers</c> has a TURN server. The node derives a password for each browser from it, which expires after
    /// 12 hours.
    /// </summary>
    public string TurnSecret { get; set; } = "";

    internal bool IsOn => Janus.Length > 0 || Sockets.Length > 0;

    internal ImmutableArray<string> IceServerList => CommaList.Split(IceServers);
}
