using System.Collections.Immutable;
using ActorCluster.Common;

namespace ActorCluster.Media;

/// <summary>Audio and video of conferences on this node.</summary>
public sealed class MediaOptions
{
    /// <summary>
    /// The program of Janus, as <c>janus</c> or <c>/opt/janus/bin/janus</c>: the node starts it beside itself. Empty: no media on
    /// this node, unless <see cref="Sockets"/> is set.
    /// </summary>
    public string Janus { get; set; } = "";

    /// <summary>
    /// Folder with the sockets <c>client.sock</c> and <c>admin.sock</c> of a Janus that somebody else starts, in place of
    /// <see cref="Janus"/>.
    /// </summary>
    public string Sockets { get; set; } = "";

    /// <summary>With <see cref="Sockets"/>: what that Janus has as <c>api_secret</c>, <c>admin_secret</c> and <c>admin_key</c>.</summary>
    public string Secret { get; set; } = "";

    /// <summary>
    /// IP address at which browsers reach this machine's UDP ports. One that the machine does not have itself is taken for that
    /// of a 1:1 NAT. Empty: all that the machine has.
    /// </summary>
    public string PublicAddress { get; set; } = "";

    /// <summary>UDP ports for media, one for each connection, up to two a person.</summary>
    public string UdpPorts { get; set; } = "20000-40000";

    /// <summary>
    /// This machine's IP address at which the media servers of other nodes reach it. It turns relays on, so that a conference can use
    /// several servers. Relays are not encrypted: give an address in a private network or a VPN. Empty: no relays.
    /// </summary>
    public string RelayAddress { get; set; } = "";

    /// <summary>UDP ports at <see cref="RelayAddress"/>: one for the node, and two for each conference that receives relays.</summary>
    public string RelayPorts { get; set; } = "40001-44000";

    /// <summary>
    /// STUN and TURN servers for browsers, separated by commas:
    /// <c>stun:stun.example.com, turn:turn.example.com?transport=udp</c>.
    /// </summary>
    public string IceServers { get; set; } = "";

    /// <summary>The secret that the TURN servers share with the cluster (coturn: <c>static-auth-secret</c>).</summary>
    public string TurnSecret { get; set; } = "";

    internal bool IsOn => Janus.Length > 0 || Sockets.Length > 0;

    internal ImmutableArray<string> IceServerList => CommaList.Split(IceServers);
}
