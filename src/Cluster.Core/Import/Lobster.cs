using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Import;

/// <summary>What the entries of <c>loadbalance.xml</c> and <c>factory.xml</c> mean here.</summary>
internal sealed class Lobster(Imported imported)
{
    private const string AddNode = "addnode",
        ExternalUrl = "externalurl";

    private readonly List<string> _mailed = [.. ClusterEvent.SentKinds];
    private readonly List<string> _receivers = [];

    public void Take(IReadOnlyList<ForeignKey> keys)
    {
        TakeNodes([.. keys.Where(k => k.Word == AddNode).Select(Node.Of)]);
        foreach (var key in keys.Where(k => k.Word != AddNode).OrderBy(k => k.Word == ExternalUrl)) // It says more than a proxy.
        {
            if (key.Values[0].Length == 0)
                imported.Pass(key, "it is empty");
            else
                Take(key);
        }
    }

    private void Take(ForeignKey key)
    {
        switch (key.Word)
        {
            case "enableloadbalance":
                imported.Add(key, "whether jobs are spread", ("Jobs:EnableLoadbalance", key.Flag));
                break;
            case "controllerrequestsize" or "requestsize":
                imported.Add(
                    key,
                    "jobs at a time that stay on the controller",
                    ("Jobs:ControllerRequestSize", key.Number(key.Value, 1_000))
                );
                break;
            case "controllerthreshold" or "statisticthreshold":
                imported.Add(
                    key,
                    "only kinds that take fewer milliseconds stay there",
                    ("Jobs:ControllerThreshold", key.Number(key.Value, int.MaxValue))
                );
                break;
            case "enablefailover":
                imported.Add(
                    key,
                    "whether another node takes over a controller that is lost",
                    ("Failover:Enabled", key.Flag)
                );
                break;
            case "failoveratshutdown":
                imported.Add(key, "whether it does after a graceful stop", ("Failover:AtShutdown", key.Flag));
                break;
            case "reconnectinterval":
                imported.Add(key, "a link that breaks is made again within a second, and triggers nothing");
                break;
            case ExternalUrl:
                if (WitnessAddress.Fault(key.Values[0]) is { } fault)
                    throw key.Fault($"is '{WitnessAddress.Shown(key.Values[0])}'; {fault}");
                imported.Add(
                    key,
                    "a side of a network partition that does not reach it stops; it gets 5 s to answer",
                    ("Downing:Strategy", "keep-referee"),
                    ("Downing:Witnesses", key.Values[0].Replace(",", "%2C", StringComparison.Ordinal)),
                    ("Downing:Strict", true)
                );
                break;
            case "proxysettings":
                imported.Add(
                    key,
                    "the database is the witness, so the proxy can go; an external URL comes before it",
                    ("Downing:Strategy", "lease-majority")
                );
                break;
            case "emailbylogin" or "emailbylogoff" or "emailbylostconnection":
                var kind = key.Word switch
                {
                    "emailbylogin" => ClusterEvent.In,
                    "emailbylogoff" => ClusterEvent.Out,
                    _ => ClusterEvent.Lost,
                };
                if (!key.Flag)
                    _mailed.RemoveAll(mailed =>
                        mailed == kind || (mailed, kind) is (ClusterEvent.Link, ClusterEvent.Lost)
                    );
                imported.Add(
                    key,
                    $"whether '{kind}' is mailed, once for the whole cluster",
                    ("Notify:Mail:Events", string.Join(',', _mailed))
                );
                break;
            case "addemail":
                _receivers.AddRange(key.Values);
                if (_receivers.Count > 100)
                    throw key.Fault("names more than 100 receivers; give a list's address");
                imported.Add(
                    key,
                    "sent through this machine's mail server, or Cluster:Notify:Mail:Server",
                    ("Notify:Mail:To", string.Join(',', _receivers))
                );
                break;
            case "id" or "factoryid" when !key.IsNested:
                imported.Node = key.Value;
                imported.Add(
                    key,
                    "which of the nodes this one is",
                    [("Node:Name", Node.Plain(key.Value)), .. Node.Described(key.Value)]
                );
                break;
            case "port" or "heartbeat" or "maxpingretry" or "timeout":
                imported.Add(
                    key,
                    "not read: where it is for fail-over, as before Lobster 4.6, set Cluster:Node:Link and the times of Cluster:Downing"
                );
                break;
            default:
                imported.Pass(
                    key,
                    key.Word == "addservice" ? "balancing needs no service here" : "nothing here stands for it"
                );
                break;
        }
    }

    private void TakeNodes(List<Node> nodes)
    {
        if (nodes.Count == 0)
            return;
        if (nodes.Count > Imported.HostsMax)
            throw nodes[^1].Key.Fault($"is there {nodes.Count} times; give {Imported.HostsMax} nodes at most");
        if (nodes.FindAll(n => n.IsMaster) is [var first, var second, ..])
            throw second.Key.Fault($"makes {second.Name} MASTER, and {first.Name} is already; make one of them SLAVE");
        foreach (
            var same in nodes.GroupBy(n => n.Name, StringComparer.OrdinalIgnoreCase).Where(same => same.Count() > 1)
        )
            throw same.Last().Key.Fault($"names {same.Key} twice; give each node its own name");

        var ours = new DowningOptions();
        var (beat, wait) = (nodes.Max(n => n.Interval), nodes.Max(n => n.Retries * n.Timeout));
        var pause = new[] { ours.HeartbeatPause, wait, 2 * beat }.Max();
        var why =
            "a node, whose failover port carries all its links, so the message port can be closed"
            + (
                beat < ours.Heartbeat || wait < ours.HeartbeatPause
                    ? $"; times never go below ours: a heartbeat each {beat.TotalMilliseconds} ms and {wait.TotalMilliseconds} ms of silence are raised to at least {ours.Heartbeat.TotalMilliseconds} and {ours.HeartbeatPause.TotalMilliseconds}"
                    : ""
            );
        (string, object?)[] became =
        [
            ("Hosts", string.Join(',', nodes.Select(n => n.Name))),
            ("Failover:Prefer", string.Join(',', nodes.OrderBy(n => !n.IsMaster).Select(n => n.Name))),
            ("Downing:Heartbeat", new[] { ours.Heartbeat, beat }.Max()),
            ("Downing:HeartbeatPause", pause),
            ("Downing:StableAfter", new[] { ours.StableAfter, pause }.Max()),
            ("Downing:SilentAfter", new[] { ours.SilentAfter, 2 * pause }.Max()),
            ("Node:Link", null),
            ("Node:Mode", null),
        ];
        foreach (var node in nodes)
        {
            var link = node.Host.Contains(':', StringComparison.Ordinal)
                ? $"[{node.Host.Trim('[', ']')}]:{node.Port}"
                : $"{node.Host}:{node.Port}";
            imported.Hosts.Add(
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
                    Called = node.Key.Values[0],
                }
            );
            imported.Add(node.Key, why, [.. became, .. Node.Described(node.Key.Values[0])]);
        }
    }

    private sealed record Node(
        ForeignKey Key,
        string Name,
        string Host,
        int Retries,
        TimeSpan Timeout,
        TimeSpan Interval,
        int Port,
        bool IsMaster
    )
    {
        public static Node Of(ForeignKey key)
        {
            const string Form =
                "give name, host, retries, timeout, heartbeat interval, failover port, MASTER or SLAVE, and message port";
            if (key.Labels.All(label => label.Length > 0))
                key = key with
                {
                    Values = [.. key.Values.Index().OrderBy(v => PlaceOf(key.Labels[v.Index])).Select(v => v.Item)],
                };
            var rest = key.Values.Skip(2).ToLookup(value => value.ToUpperInvariant() is "MASTER" or "SLAVE");
            var numbers = rest[false].ToList();
            if (
                key.Values is not [var name, var host, ..]
                || numbers.Count is not (0 or 4 or 5)
                || rest[true].Count() > 1
            )
                throw key.Fault($"is '{key.Value}'; {Form}");
            if (!PlainName.Is(Plain(name)))
                throw key.Fault($"has the name '{name}'; {PlainName.Mend}");
            if (Uri.CheckHostName(host) == UriHostNameType.Unknown)
                throw key.Fault($"has the host '{host}'; give a name or an address");
            var given =
                numbers.Count == 0
                    ? [3, 300, 100, 2320]
                    : numbers.ConvertAll(number => key.Number(number, ushort.MaxValue));
            var isMaster = rest[true].Any(role => role.Equals("MASTER", StringComparison.OrdinalIgnoreCase));
            return new(
                key,
                Plain(name),
                host,
                given[0],
                TimeSpan.FromMilliseconds(given[1]),
                TimeSpan.FromMilliseconds(given[2]),
                given[3],
                isMaster
            );
        }

        /// <summary>
        /// Lobster lets names have spaces and any letters. Stored rows and settings go by this form, so it never changes for a name that has
        /// one.
        /// </summary>
        public static string Plain(string name)
        {
            var plain = string.Concat(name.Select(c => c == ' ' || !char.IsAscii(c) ? '_' : c));
            return plain is ['_', ..] && !char.IsAscii(name[0])
                ? $"node-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)), 0, 4)}"
                : plain;
        }

        /// <summary>Shows a node under its own name, where that is not its plain one.</summary>
        public static IEnumerable<(string, object?)> Described(string name) =>
            Plain(name) == name ? [] : [($"Descriptions:{Plain(name)}", name)];

        /// <summary>Where a value with a name belongs among the arguments: "hostName" is the host, "messagePort" the last.</summary>
        private static int PlaceOf(string label) =>
            Array.FindLastIndex(
                ["name", "host|address", "retr", "timeout", "interval|heartbeat$", "port", "role", "message"],
                word => Regex.IsMatch(label, word, RegexOptions.IgnoreCase)
            );
    }
}
