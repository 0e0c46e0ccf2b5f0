using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Import;

/// <summary>
/// Translates the entries of <c>loadbalance.xml</c> and <c>factory.xml</c>, the configuration files of the product
/// Lobster, into cluster settings.
/// </summary>
internal sealed class LobsterImporter(ImportResult result)
{
    private const string AddNode = "addnode";
    private const string ExternalUrl = "externalurl";

    private readonly List<string> _mailedEventKinds = [.. ClusterEvent.SentKinds];
    private readonly List<string> _receivers = [];

    public void Import(IReadOnlyList<ForeignEntry> keys)
    {
        ImportNodes([.. keys.Where(k => k.NormalizedName == AddNode).Select(Node.Parse)]);

        // The external URL is imported last, so that it overrides the downing strategy of the proxy settings.
        foreach (var key in keys.Where(k => k.NormalizedName != AddNode).OrderBy(k => k.NormalizedName == ExternalUrl))
        {
            if (key.Values[0].Length == 0)
                result.Ignore(key, "it is empty");
            else
                Import(key);
        }
    }

    private void Import(ForeignEntry key)
    {
        switch (key.NormalizedName)
        {
            case "enableloadbalance":
                result.Add(key, "whether jobs are distributed over the nodes", ("Jobs:EnableLoadbalance", key.Flag));
                break;
            case "controllerrequestsize" or "requestsize":
                result.Add(
                    key,
                    "the number of concurrent jobs that the controller's node takes before other nodes get any",
                    ("Jobs:ControllerRequestSize", key.ParseNumber(key.Value, 1_000))
                );
                break;
            case "controllerthreshold" or "statisticthreshold":
                result.Add(
                    key,
                    "the controller's node is preferred only for job kinds whose average time is below this (in ms)",
                    ("Jobs:ControllerThreshold", key.ParseNumber(key.Value, int.MaxValue))
                );
                break;
            case "enablefailover":
                result.Add(
                    key,
                    "whether another node takes over a controller that is lost",
                    ("Failover:Enabled", key.Flag)
                );
                break;
            case "failoveratshutdown":
                result.Add(
                    key,
                    "whether another node takes over after a graceful stop",
                    ("Failover:AtShutdown", key.Flag)
                );
                break;
            case "reconnectinterval":
                result.Add(key, "not needed: a broken link is reconnected within a second");
                break;
            case ExternalUrl:
                if (WitnessAddress.FindError(key.Values[0]) is { } error)
                    throw key.Error($"is '{WitnessAddress.Redact(key.Values[0])}'; {error}");
                result.Add(
                    key,
                    "a side of a network partition stops if it gets no response from this URL within 5 s",
                    ("Downing:Strategy", "keep-referee"),
                    ("Downing:Witnesses", key.Values[0].Replace(",", "%2C", StringComparison.Ordinal)),
                    ("Downing:Strict", true)
                );
                break;
            case "proxysettings":
                result.Add(
                    key,
                    "the database is the witness, so the proxy is not needed; an external URL takes precedence",
                    ("Downing:Strategy", "lease-majority")
                );
                break;
            case "emailbylogin" or "emailbylogoff" or "emailbylostconnection":
                var kind = key.NormalizedName switch
                {
                    "emailbylogin" => ClusterEvent.Joined,
                    "emailbylogoff" => ClusterEvent.Left,
                    _ => ClusterEvent.Lost,
                };
                if (!key.Flag)
                    _mailedEventKinds.Remove(kind);
                result.Add(
                    key,
                    $"whether '{kind}' is mailed, once for the whole cluster",
                    ("Notify:Mail:Events", string.Join(',', _mailedEventKinds))
                );
                break;
            case "addemail":
                _receivers.AddRange(key.Values);
                if (_receivers.Count > 100)
                    throw key.Error("names more than 100 recipients; give the address of a mailing list");
                result.Add(
                    key,
                    "sent through this machine's mail server, or Cluster:Notify:Mail:Server",
                    ("Notify:Mail:To", string.Join(',', _receivers))
                );
                break;
            case "id" or "factoryid" when !key.IsNested:
                result.Node = key.Value;
                result.Add(
                    key,
                    "identifies this node among the listed nodes",
                    [("Node:Name", Node.ToNodeName(key.Value)), .. Node.DescriptionSetting(key.Value)]
                );
                break;
            case "port" or "heartbeat" or "maxpingretry" or "timeout":
                result.Add(
                    key,
                    "not imported; if it configures fail-over, as it did before Lobster 4.6, "
                        + "set Cluster:Node:Link and the times of Cluster:Downing instead"
                );
                break;
            default:
                result.Ignore(
                    key,
                    key.NormalizedName == "addservice"
                        ? "load balancing needs no separate service"
                        : "there is no equivalent setting"
                );
                break;
        }
    }

    private void ImportNodes(List<Node> nodes)
    {
        if (nodes.Count == 0)
            return;
        if (nodes.Count > ImportResult.HostsMax)
            throw nodes[^1].Key.Error($"occurs {nodes.Count} times; give {ImportResult.HostsMax} nodes at most");
        if (nodes.FindAll(n => n.IsMaster) is [var first, var second, ..])
            throw second.Key.Error(
                $"makes {second.Name} MASTER, and {first.Name} is already MASTER; make one of them SLAVE"
            );
        foreach (
            var same in nodes.GroupBy(n => n.Name, StringComparer.OrdinalIgnoreCase).Where(same => same.Count() > 1)
        )
            throw same.Last().Key.Error($"names {same.Key} twice; give each node its own name");

        var defaults = new DowningOptions();
        var heartbeat = nodes.Max(n => n.Interval);
        var silenceTimeout = nodes.Max(n => n.Retries * n.Timeout);
        var pause = new[] { defaults.HeartbeatPause, silenceTimeout, 2 * heartbeat }.Max();
        var explanation = "a node; its failover port carries all its links, so its message port can be closed";
        if (heartbeat < defaults.Heartbeat || silenceTimeout < defaults.HeartbeatPause)
        {
            explanation +=
                $"; the defaults are minimums: a heartbeat every {heartbeat.TotalMilliseconds} ms "
                + $"and {silenceTimeout.TotalMilliseconds} ms of silence are raised to at least "
                + $"{defaults.Heartbeat.TotalMilliseconds} and {defaults.HeartbeatPause.TotalMilliseconds}";
        }

        (string, object?)[] settings =
        [
            ("Hosts", string.Join(',', nodes.Select(n => n.Name))),
            ("Failover:Prefer", string.Join(',', nodes.OrderBy(n => !n.IsMaster).Select(n => n.Name))),
            ("Downing:Heartbeat", new[] { defaults.Heartbeat, heartbeat }.Max()),
            ("Downing:HeartbeatPause", pause),
            ("Downing:StableAfter", new[] { defaults.StableAfter, pause }.Max()),
            ("Downing:SilentAfter", new[] { defaults.SilentAfter, 2 * pause }.Max()),
            ("Node:Link", null),
            ("Node:Mode", null),
        ];
        foreach (var node in nodes)
        {
            var link = node.Host.Contains(':', StringComparison.Ordinal)
                ? $"[{node.Host.Trim('[', ']')}]:{node.Port}"
                : $"{node.Host}:{node.Port}";
            result.Hosts.Add(
                new ImportedHost(
                    node.Name,
                    node.Host,
                    new()
                    {
                        ["Node:Link"] = link,
                        ["Node:Mode"] = $"{(node.IsMaster ? NodeMode.Controller : NodeMode.Worker)}",
                    }
                )
                {
                    OriginalName = node.Key.Values[0],
                }
            );
            result.Add(node.Key, explanation, [.. settings, .. Node.DescriptionSetting(node.Key.Values[0])]);
        }
    }

    /// <summary>The arguments of one <c>addNode</c> call.</summary>
    private sealed record Node(
        ForeignEntry Key,
        string Name,
        string Host,
        int Retries,
        TimeSpan Timeout,
        TimeSpan Interval,
        int Port,
        bool IsMaster
    )
    {
        public static Node Parse(ForeignEntry key)
        {
            const string Usage =
                "give name, host, retries, timeout, heartbeat interval, failover port, MASTER or SLAVE, "
                + "and message port";
            if (key.Labels.All(label => label.Length > 0))
                key = key with
                {
                    Values =
                    [
                        .. key.Values.Index().OrderBy(v => ArgumentIndex(key.Labels[v.Index])).Select(v => v.Item),
                    ],
                };
            var argumentsByIsRole = key
                .Values.Skip(2)
                .ToLookup(value => value.ToUpperInvariant() is "MASTER" or "SLAVE");
            var roles = argumentsByIsRole[true];
            var numbers = argumentsByIsRole[false].ToList();
            if (key.Values is not [var name, var host, ..] || numbers.Count is not (0 or 4 or 5) || roles.Count() > 1)
                throw key.Error($"is '{key.Value}'; {Usage}");
            if (!PlainName.IsValid(ToNodeName(name)))
                throw key.Error($"has the name '{name}'; {PlainName.FixHint}");
            if (Uri.CheckHostName(host) == UriHostNameType.Unknown)
                throw key.Error($"has the host '{host}'; give a name or an address");

            // The numbers are the retries, the timeout and heartbeat interval in milliseconds, and the failover port. A
            // fifth number, the message port, is not used.
            var given =
                numbers.Count == 0
                    ? [3, 300, 100, 2320]
                    : numbers.ConvertAll(number => key.ParseNumber(number, ushort.MaxValue));
            var isMaster = roles.Any(role => role.Equals("MASTER", StringComparison.OrdinalIgnoreCase));
            return new(
                key,
                ToNodeName(name),
                host,
                given[0],
                TimeSpan.FromMilliseconds(given[1]),
                TimeSpan.FromMilliseconds(given[2]),
                given[3],
                isMaster
            );
        }

        /// <summary>
        /// Converts a Lobster name, which may have spaces and any letters, into a node name. The result is stored in
        /// the database and in settings. So if this method returns a valid node name for some input, later releases
        /// must return the same name for it.
        /// </summary>
        public static string ToNodeName(string name)
        {
            var plain = string.Concat(name.Select(c => c == ' ' || !char.IsAscii(c) ? '_' : c));
            return plain is ['_', ..] && !char.IsAscii(name[0])
                ? $"node-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)), 0, 4)}"
                : plain;
        }

        /// <summary>
        /// Returns the setting that displays a node under its original name, if that differs from its node name.
        /// </summary>
        public static IEnumerable<(string, object?)> DescriptionSetting(string name) =>
            ToNodeName(name) == name ? [] : [($"Descriptions:{ToNodeName(name)}", name)];

        /// <summary>
        /// Returns the position of a named value among the arguments. For example, "hostName" is the host and
        /// "messagePort" is the last argument.
        /// </summary>
        private static int ArgumentIndex(string label) =>
            Array.FindLastIndex(
                ["name", "host|address", "retr", "timeout", "interval|heartbeat$", "port", "role", "message"],
                word => Regex.IsMatch(label, word, RegexOptions.IgnoreCase)
            );
    }
}
