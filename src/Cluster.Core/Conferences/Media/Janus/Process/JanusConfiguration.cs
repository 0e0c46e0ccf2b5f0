using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Generates Janus's configuration files. They enable only the VideoRoom plugin and two Unix sockets. Without these
/// files, Janus would open ports to everyone.
/// </summary>
internal static class JanusConfiguration
{
    // Janus loads every module that it finds unless the module is disabled by name. So these lists have the unwanted
    // modules of all Janus versions.
    private const string OtherPlugins =
        "libjanus_audiobridge.so,libjanus_duktape.so,libjanus_echotest.so,libjanus_lua.so,libjanus_nosip.so,"
        + "libjanus_recordplay.so,libjanus_sip.so,libjanus_streaming.so,libjanus_textroom.so,"
        + "libjanus_videocall.so,libjanus_voicemail.so";
    private const string OtherTransports =
        "libjanus_http.so,libjanus_mqtt.so,libjanus_nanomsg.so,libjanus_pfunix.so,libjanus_rabbitmq.so";

    public static ImmutableArray<(string Name, string Text)> Files(
        JanusLocation location,
        MediaOptions options,
        IReadOnlyCollection<IPAddress> localAddresses
    ) =>
        [
            (
                "janus.jcfg",
                $$"""
                general: {
                  api_secret = {{Quote(location.Secret)}}
                  admin_secret = {{Quote(location.Secret)}}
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
                  {{AddressSetting(options.PublicAddress, localAddresses)}}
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
                  ws_unix = {{Quote(location.ClientSocket)}}
                }
                admin: {
                  admin_ws = true
                  admin_ws_unix = {{Quote(location.AdminSocket)}}
                }

                """
            ),
            (
                "janus.plugin.videoroom.jcfg",
                $$"""
                general: {
                  admin_key = {{Quote(location.Secret)}}
                  lock_rtp_forward = true
                  string_ids = true
                  events = false
                }

                """
            ),
        ];

    /// <summary>
    /// Returns the setting that selects the addresses which Janus offers to browsers. Without a public address, Janus
    /// uses all interfaces except virtual ones. If the public address is one of this machine's, Janus uses only that.
    /// Any other address is treated as that of a 1:1 NAT.
    /// </summary>
    private static string AddressSetting(string address, IReadOnlyCollection<IPAddress> localAddresses)
    {
        if (address.Length == 0)
            return "ice_ignore_list = \"vmnet,docker,veth,virbr\"";
        return localAddresses.Contains(IPAddress.Parse(address))
            ? $"ice_enforce_list = {Quote(address)}"
            : $"nat_1_1_mapping = {Quote(address)}";
    }

    private static bool IsIPv6(string address) =>
        address.Length > 0 && IPAddress.Parse(address).AddressFamily == AddressFamily.InterNetworkV6;

    private static string Quote(string text) =>
        "\""
        + text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)
        + "\"";
}
