using System.Globalization;
using ActorCluster.Demo;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>Where a node is.</summary>
/// <param name="Link">Its link address.</param>
/// <param name="Clients">The URL that it listens on, and that clients use.</param>
/// <param name="Within">The command that starts a process there.</param>
internal sealed record NodePlace(string Link, Uri Clients, IReadOnlyList<string> Within);

/// <summary>
/// One network namespace for each node and one for the store, on a bridge in ours, where the clients are, and what can
/// be done to them. Each injection returns what heals it. Links and store use 10.77.0.0/24. Clients use 127.77.0.0/24,
/// routed over the same bridge: the sample believes a user's name from loopback addresses only.
/// </summary>
internal sealed class NemesisNetwork
{
    public const int StorePort = 5432;

    /// <summary>Of this process, on the bridge.</summary>
    public const string OwnAddress = "10.77.0.254";

    private const int LinkPort = 8091;
    private readonly Dictionary<string, string> _notInjected = [];
    private readonly int _nodes;

    private NemesisNetwork(int nodes) => _nodes = nodes;

    /// <summary>Kinds of faults that cannot be injected here, with the reason.</summary>
    public IReadOnlyDictionary<string, string> NotInjected => _notInjected;

    /// <summary>
    /// The two hosts in the nodes' connection string. The primary has one of them; a standby takes the other.
    /// </summary>
    public static IReadOnlyList<string> StoreAddresses { get; } = ["10.77.0.199", "10.77.0.200"];

    /// <summary>The command that starts a process where the store is.</summary>
    public static IReadOnlyList<string> WithinStore { get; } = ["ip", "netns", "exec", "store"];

    public NodePlace this[int node] =>
        new(
            string.Create(CultureInfo.InvariantCulture, $"{LinkAddress(node)}:{LinkPort}"),
            new($"http://{ClientAddress(node)}:8080"),
            ["ip", "netns", "exec", Name(node)]
        );

    /// <summary>Makes the bridge and all namespaces, and tries every fault once.</summary>
    public static async Task<NemesisNetwork> BuildAsync(int nodes)
    {
        var network = new NemesisNetwork(nodes);
        try
        {
            await Shell.RunAsync(
                """
                ip link set lo up; ip link add bridge type bridge; ip link set bridge up
                ip addr add 10.77.0.254/24 dev bridge; ip addr add 127.77.0.254/24 dev bridge
                """
                    + "\n"
                    + OwnLoopback("")
            );
            // One place more, for a node that is not of the cluster.
            for (var node = 0; node <= nodes; node++)
                await AddAsync(Name(node), LinkAddress(node), ClientAddress(node));
            await AddAsync("store", StoreAddresses[0], "127.77.0.200");
            await Shell.RunAsync($"ip -n store addr add {StoreAddresses[1]}/24 dev eth0");
            await network.ProbeAsync();
            return network;
        }
        catch (InvalidOperationException cause)
        {
            throw new CouldNotRunException($"The namespaces cannot be furnished: {cause.Message}");
        }
    }

    public async Task<Func<Task>> CutAsync(int node, Cut cut)
    {
        var rules = new List<string>();
        foreach (var address in Addresses(node, cut.Of, cut.Peers))
        {
            var share =
                cut.Share < 1
                    ? string.Create(
                        CultureInfo.InvariantCulture,
                        $"-m statistic --mode random --probability {cut.Share:0.00} "
                    )
                    : "";
            var verdict = cut.Reset ? "-p tcp -j REJECT --reject-with tcp-reset" : $"{share}-j DROP";
            if (cut.Way.HasFlag(Way.In))
                rules.Add($"INPUT -s {address} {verdict}");
            if (cut.Way.HasFlag(Way.Out))
                rules.Add($"OUTPUT -d {address} {verdict}");
        }
        return await FilterAsync(node, rules);
    }

    /// <summary>One of the store's addresses answers nobody, not even with a refusal.</summary>
    public static Task<Func<Task>> SilenceAsync(string address) =>
        DoAsync(
            $"ip netns exec store iptables -w -A INPUT -d {address} -j DROP",
            $"ip netns exec store iptables -w -D INPUT -d {address} -j DROP"
        );

    /// <summary>The node's cable is out.</summary>
    public Task<Func<Task>> LinkDownAsync(int node) =>
        DoAsync($"ip link set to-{Name(node)} down", $"ip link set to-{Name(node)} up");

    /// <summary>All that the node sends, or receives, goes through so many kbit/s.</summary>
    public Task<Func<Task>> RateAsync(int node, int kbit, Way way)
    {
        var limit = string.Create(CultureInfo.InvariantCulture, $"root tbf rate {kbit}kbit burst 8kb latency 400ms");
        return DoAsync(Script("add", limit), Script("del", "root"));

        string Script(string verb, string what) =>
            (way.HasFlag(Way.In) ? $"tc qdisc {verb} dev to-{Name(node)} {what}\n" : "")
            + (way.HasFlag(Way.Out) ? $"ip netns exec {Name(node)} tc qdisc {verb} dev eth0 {what}" : "");
    }

    /// <summary>The node has no route: its own sends fail.</summary>
    public Task<Func<Task>> BlackholeAsync(int node, Traffic traffic)
    {
        var addresses = Addresses(node, traffic, null).ToList();
        return DoAsync(
            string.Join('\n', addresses.Select(a => $"ip -n {Name(node)} route add blackhole {a}/32")),
            string.Join('\n', addresses.Select(a => $"ip -n {Name(node)} route del blackhole {a}/32"))
        );
    }

    private static async Task AddAsync(string name, string linkAddress, string clientAddress) =>
        await Shell.RunAsync(
            $"""
            ip netns add {name}; ip link add to-{name} type veth peer name eth0 netns {name}
            ip link set to-{name} master bridge up; ip -n {name} link set lo up; ip -n {name} link set eth0 up
            ip -n {name} addr add {linkAddress}/24 dev eth0; ip -n {name} addr add {clientAddress}/24 dev eth0
            """
                + "\n"
                + OwnLoopback(name)
        );

    // All of 127.0.0.0/8 is this host's by default; here only one address is.
    private static string OwnLoopback(string name)
    {
        var (ip, exec) = name.Length == 0 ? ("ip", "") : ($"ip -n {name}", $"ip netns exec {name} ");
        return $"{exec}sh -c 'echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet'; {ip} addr del 127.0.0.1/8 dev lo; {ip} addr add 127.0.0.1/32 dev lo";
    }

    private async Task ProbeAsync()
    {
        await NeedAsync(
            "iptables -w -A OUTPUT -p tcp --dport 9 -j DROP; iptables -w -D OUTPUT -p tcp --dport 9 -j DROP",
            "no packet filter; install iptables",
            FaultKinds.ByDrop
        );
        await NeedAsync(
            "iptables -w -A OUTPUT -p tcp --dport 9 -j REJECT --reject-with tcp-reset; iptables -w -F OUTPUT",
            "the packet filter cannot reset",
            FaultKinds.ByReset
        );
        await NeedAsync(
            "iptables -w -A OUTPUT -p tcp --dport 9 -m statistic --mode random --probability 0.5 -j DROP; iptables -w -F OUTPUT",
            "the packet filter has no chance",
            FaultKinds.ByChance
        );
        await NeedAsync(
            "tc qdisc add dev lo root tbf rate 100kbit burst 8kb latency 400ms; tc qdisc del dev lo root",
            "no tbf in this kernel",
            FaultKinds.ByRate
        );
    }

    private async Task NeedAsync(string script, string reason, params IEnumerable<string> kinds)
    {
        if ((await Shell.TryAsync($"ip netns exec node1 sh -ec '{script}'")).Code == 0)
            return;
        foreach (var kind in kinds)
            _notInjected.TryAdd(kind, reason);
    }

    private IEnumerable<string> Addresses(int node, Traffic traffic, IReadOnlyList<int>? peers)
    {
        if (traffic.HasFlag(Traffic.Links))
            foreach (var peer in peers ?? [.. Enumerable.Range(0, _nodes)])
                if (peer != node)
                    yield return LinkAddress(peer);
        if (traffic.HasFlag(Traffic.Store))
            foreach (var address in StoreAddresses)
                yield return address;
        if (traffic.HasFlag(Traffic.Clients))
            yield return "127.77.0.254";
    }

    private static Task<Func<Task>> FilterAsync(int node, IReadOnlyList<string> rules)
    {
        string Script(string what) =>
            $"ip netns exec {Name(node)} sh -ec '{string.Join("; ", rules.Select(r => $"iptables -w {what} {r}"))}'";
        return DoAsync(Script("-A"), Script("-D"));
    }

    private static async Task<Func<Task>> DoAsync(string inject, string heal)
    {
        await Shell.RunAsync(inject);
        return () => Shell.RunAsync(heal);
    }

    private static string Name(int node) => string.Create(CultureInfo.InvariantCulture, $"node{node + 1}");

    private static string LinkAddress(int node) => string.Create(CultureInfo.InvariantCulture, $"10.77.0.{node + 1}");

    private static string ClientAddress(int node) =>
        string.Create(CultureInfo.InvariantCulture, $"127.77.0.{node + 1}");
}
