using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Media.Janus;

/// <summary>The files that Janus reads. It gets the VideoRoom plugin and two Unix sockets, nothing else: without them it would open ports to everybody.</summary>
internal static class JanusConfiguration
{
    // Janus loads what it finds, so all that it ever had must be named.
    private const string OtherPlugins =
        "libjanus_audiobridge.so,libjanus_duktape.so,libjanus_echotest.so,libjanus_lua.so,libjanus_nosip.so,libjanus_recordplay.so,libjanus_sip.so,libjanus_streaming.so,libjanus_textroom.so,libjanus_videocall.so,libjanus_voicemail.so";
    private const string OtherTransports =
        "libjanus_http.so,libjanus_mqtt.so,libjanus_nanomsg.so,libjanus_pfunix.so,libjanus_rabbitmq.so";

    public static ImmutableArray<(string Name, string Text)> Files(
        JanusPlace place,
        MediaOptions options,
        IReadOnlyCollection<IPAddress> own
    ) =>
        [
            (
                "janus.jcfg",
                $$"""
                general: {
                  api_secret = {{Quote(place.Secret)}}
                  admin_secret = {{Quote(place.Secret)}}
                  interface = "127.0.0.1"
                  debug_level = 2
                  debug_colors = false
                  session_timeout = 60
                  reclaim_session_timeout = 0
                }
                media: {
                  ipv6 = {{(IsIPv6(options.PublicAddress) ? "true" : "false")}}
                  rtp_port_range = {{Quote(options.UdpPorts)}}
                }
                nat: {
                  ignore_mdns = true
                  full_trickle = false
                  {{Address(options.PublicAddress, own)}}
                }
                plugins: { disable = "{{OtherPlugins}}" }
                transports: { disable = "{{OtherTransports}}" }
                events: { broadcast = false }

                """
            ),
            (
                "janus.transport.websockets.jcfg",
                $$"""
                general: {
                  json = "compact"
                  ws = true
                  ws_unix = {{Quote(place.ClientSocket)}}
                }
                admin: {
                  admin_ws = true
                  admin_ws_unix = {{Quote(place.AdminSocket)}}
                }

                """
            ),
            (
                "janus.plugin.videoroom.jcfg",
                $$"""
                general: {
                  admin_key = {{Quote(place.Secret)}}
                  lock_rtp_forward = true
                  string_ids = true
                  events = false
                }

                """
            ),
        ];

    private static string Address(string address, IReadOnlyCollection<IPAddress> own) =>
        address.Length == 0 ? """ice_ignore_list = "vmnet,docker,veth,virbr" """.TrimEnd()
        : own.Contains(IPAddress.Parse(address)) ? $"ice_enforce_list = {Quote(address)}"
        : $"nat_1_1_mapping = {Quote(address)}";

    private static bool IsIPv6(string address) =>
        address.Length > 0 && IPAddress.Parse(address).AddressFamily == AddressFamily.InterNetworkV6;

    private static string Quote(string text) =>
        "\""
        + text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)
        + "\"";
}
