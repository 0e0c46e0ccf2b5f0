using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using ActorCluster.Media.Janus;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>
/// A head office and a branch: two networks with one link, each with a node, its Janus and a browser.
/// </summary>
/// <remarks>
/// The head office is the network that <see cref="OwnNetwork"/> made. The branch is made here, and ends with it.
/// </remarks>
internal sealed class Offices
{
    public const int Head = 0,
        Branch = 1;
    public const string Conference = "call";
    public const int FirstRelayPort = 40_001,
        LastRelayPort = 44_000;

    private const string MetricsSecret = "only-for-this-test";

    private readonly int[] _networks;

    private Offices(int branch, bool hasRelays)
    {
        _networks = [Environment.ProcessId, branch];
        Nodes = new SampleNodes([
            .. ((int[])[Head, Branch]).Select(office => (In(office), SettingsOf(office, hasRelays))),
        ])
        {
            Urls = office => $"http://{AddressOf(office)}:{8_080 + office}",
        };
    }

    public SampleNodes Nodes { get; }

    public Callers[] People { get; private set; } = [];

    /// <summary>All that has crossed the link, in both directions.</summary>
    public static long LinkBytes =>
        File.ReadLines("/proc/net/dev")
            .Where(line => line.TrimStart().StartsWith("wan0:", StringComparison.Ordinal))
            .Select(line => line.Split([' ', ':'], StringSplitOptions.RemoveEmptyEntries))
            .Sum(fields => Number(fields[1]) + Number(fields[9]));

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync(bool hasRelays, Func<Offices, Task> play)
    {
        using var holder = Process.Start(
            new ProcessStartInfo("unshare", ["--net", "sh", "-c", "echo; exec sleep 3600"])
            {
                RedirectStandardOutput = true,
            }
        )!;
        await holder.StandardOutput.ReadLineAsync();
        await OwnNetwork.ChangeAsync($"ip link add wan0 type veth peer name wan1 netns {holder.Id}");
        foreach (var (office, network) in ((int, int)[])[(Head, Environment.ProcessId), (Branch, holder.Id)])
        {
            string[] steps =
            [
                "link set lo up",
                .. Socket.OSSupportsIPv6 ? [$"link set wan{office} addrgenmode none"] : Array.Empty<string>(),
                $"addr add {AddressOf(office)}/24 dev wan{office}",
                $"link set wan{office} up",
                $"route add default dev wan{office}",
            ];
            foreach (var step in steps)
                await OwnNetwork.ChangeAsync($"nsenter -n -t {network} ip {step}");

            // Then every open port of that range is a relay's.
            await OwnNetwork.ChangeAsync(
                $"nsenter -n -t {network} sysctl -qw net.ipv4.ip_local_reserved_ports={FirstRelayPort}-{LastRelayPort}"
            );
        }

        var offices = new Offices(holder.Id, hasRelays);
        await using var nodes = offices.Nodes;
        try
        {
            return await nodes.BrowseAsync(async playwright =>
            {
                offices.People = await Task.WhenAll(
                    offices.OpenAsync(playwright, Head),
                    offices.OpenAsync(playwright, Branch)
                );
                await play(offices);
            });
        }
        finally
        {
            holder.Kill();
        }
    }

    public Task ChangeAsync(int office, string command) =>
        OwnNetwork.ChangeAsync($"{string.Join(' ', In(office))} {command}");

    /// <summary>The value of one of a node's metrics, such as <c>media_relays</c>.</summary>
    public async Task<long> MetricAsync(int office, string name)
    {
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", MetricsSecret) } };
        var text = await http.GetStringAsync(new Uri($"{Nodes.Urls(office)}/metrics"));
        return Number(
            Regex.Match(text, $@"^actorcluster_{name}(?:\{{.*\}})? (\d+)", RegexOptions.Multiline).Groups[1].Value
        );
    }

    /// <summary>The sockets at Janus's relay ports in both offices, each as its address and its program.</summary>
    public async Task<List<string>> OpenPortsAsync()
    {
        List<string> sockets = [];
        foreach (var office in (int[])[Head, Branch])
        {
            string[] arguments =
            [
                .. In(office)[1..],
                "ss",
                "-uanpH",
                $"sport gt :{FirstRelayPort} and sport le :{LastRelayPort}",
            ];
            using var list = Process.Start(
                new ProcessStartInfo("nsenter", arguments) { RedirectStandardOutput = true }
            )!;
            var lines = (await list.StandardOutput.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
            await list.WaitForExitAsync();
            Assert.Equal(0, list.ExitCode);
            sockets.AddRange(
                lines.Select(line =>
                    $"{line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[3]} {line.Split('"').ElementAtOrDefault(1)}"
                )
            );
        }

        // The kernel gives a browser ephemeral ports, and some of them fall into the range of the relays.
        return
        [
            .. sockets
                .Where(socket => !socket.EndsWith(" chromium", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>The RTP forwarders of the conference, as Janus lists them.</summary>
    public async Task<int> ForwardersAsync(int office)
    {
        var folder = Path.Combine(Nodes.Folder, $"node{office + 1}", "janus");
        var secret = Regex
            .Match(await File.ReadAllTextAsync(Path.Combine(folder, "janus.jcfg")), "api_secret = \"(.+)\"")
            .Groups[1]
            .Value;
        await using var janus = await JanusInstance.StartAsync(
            new() { Sockets = folder, Secret = secret },
            "",
            NullLogger.Instance,
            default
        );
        var listed = await janus.AdministerAsync(new VideoRoom(Conference, secret).ListForwarders(), default);
        return listed.Data.Items("publishers").Sum(sender => sender.Items("forwarders").Count());
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static string AddressOf(int office) => $"10.77.0.{office + 1}";

    private static string[] SettingsOf(int office, bool hasRelays) =>
        [
            "--urls",
            $"http://0.0.0.0:{8_080 + office}",
            "--Cluster:Node:Zone",
            office == Head ? "head" : "branch",
            "--Cluster:Node:Link",
            $"{AddressOf(office)}:8091",
            "--Cluster:Media:PublicAddress",
            AddressOf(office),
            "--Metrics:Secret",
            MetricsSecret,
            .. hasRelays
                ? (string[])["--Cluster:Media:RelayAddress", AddressOf(office)]
                : ["--Cluster:Media:Janus", office == Head ? "janus" : ""],
        ];

    private string[] In(int office) => ["nsenter", "-n", "-t", $"{_networks[office]}"];

    private async Task<Callers> OpenAsync(IPlaywright playwright, int office)
    {
        var launcher = Path.Combine(Nodes.Folder, $"chromium{office}");
        await File.WriteAllTextAsync(
            launcher,
            $"#!/bin/sh\nexec {string.Join(' ', In(office))} {SampleNodes.Chromium} \"$@\"\n"
        );
        await OwnNetwork.ChangeAsync($"chmod +x {launcher}");
        var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = launcher, Args = Meeting.Arguments }
        );
        return await Callers.OpenAsync(browser, SampleNodes.UrlOf(office));
    }
}
