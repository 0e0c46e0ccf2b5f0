using System.Text.RegularExpressions;

namespace ActorCluster.Cli.Sites;

/// <summary>
/// Adapts <c>deploy/haproxy.cfg</c> to a site, so that its limits and its guards of routes exist once.
/// </summary>
internal static partial class BalancerConfig
{
    /// <summary>Answers 200 while this HAProxy has a node to send clients to.</summary>
    public const string CheckUrl = $"http://{CheckAddress}/";

    private const string CheckAddress = "127.0.0.1:8079";
    private const string SocketsRule = "use_backend sockets if { hdr(Upgrade) -i websocket }";

    public static string From(string example, IEnumerable<SiteHost> servers, Balance balance)
    {
        var usesCookie = balance == Balance.Connection;
        string[] choice = usesCookie
            ? ["balance leastconn", CookieLine().Match(example).Value.Trim()]
            : ["balance source", "hash-type consistent"];

        // Without "no strict-limits", HAProxy would not start on a machine that allows fewer open files.
        var withoutHeader = example[example.IndexOf("global\n", StringComparison.Ordinal)..];
        var shared = CookieLine()
            .Replace(ChoiceOrServerLine().Replace(withoutHeader, ""), "")
            .Replace("global\n", "global\n    no strict-limits\n", StringComparison.Ordinal)
            .Replace("    default_backend", $"    {SocketsRule}\n    default_backend", StringComparison.Ordinal)
            .Replace("/etc/actorcluster/", "/etc/actorcluster/balancer/", StringComparison.Ordinal);
        return $"""
            {shared.TrimEnd()}
            {Backend(_ => "")}

            # A WebSocket to a dead machine ends after 4 s, so that its client reconnects. Uploads may stall for longer.
            # HAProxy 2.6 ignores tcp-ut in a default-server line.
            backend sockets
            {Backend(server => $" track nodes/{server.Name} tcp-ut 4s")}

            # keepalived keeps the shared address on a server where this succeeds.
            frontend check
                bind {CheckAddress}
                monitor-uri /
                acl has_no_node nbsrv(nodes) eq 0
                monitor fail if has_no_node

            """.ReplaceLineEndings("\n");

        string Backend(Func<SiteHost, string> more)
        {
            var lines = servers.Select(server =>
                $"server {server.Name} {server.Address}:8080{(usesCookie ? $" cookie {server.Name}" : "")}{more(server)}"
            );
            return string.Join('\n', choice.Concat(lines).Select(line => $"    {line}"));
        }
    }

    [GeneratedRegex(@"^ +(balance|server) .*\n", RegexOptions.Multiline)]
    private static partial Regex ChoiceOrServerLine();

    [GeneratedRegex(@"^ +cookie .*\n", RegexOptions.Multiline)]
    private static partial Regex CookieLine();
}
