using System.Diagnostics;
using System.Globalization;
using ActorCluster.Demo.Nodes;
using Microsoft.Playwright;
using Xunit.Sdk;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Nodes of the sample server on one store, in a network that <see cref="OwnNetwork"/> made, and a browser before them.
/// </summary>
internal sealed class SampleNodes : IAsyncDisposable
{
    public const string Chromium = "/usr/bin/chromium";

    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("actorcluster-pages-");
    private readonly List<NodeProcess> _nodes;
    private readonly Dictionary<int, string[]> _commands = [];

    /// <param name="count">How many.</param>
    /// <param name="withMedia">Whether each has a Janus.</param>
    /// <param name="more">Further arguments of each; they count before the usual ones.</param>
    public SampleNodes(int count, bool withMedia, params string[] more) =>
        _nodes = [.. Enumerable.Range(0, count).Select(node => Start(node, withMedia, more, []))];

    /// <param name="nodes">For each node, the command that runs it in its network, and further arguments.</param>
    public SampleNodes(params (string[] Wrapper, string[] More)[] nodes) =>
        _nodes = [.. nodes.Select((node, i) => Start(i, withMedia: true, node.More, node.Wrapper))];

    public string Folder => _data.FullName;

    /// <summary>Where the nodes are asked whether they are ready.</summary>
    public Func<int, string> Urls { get; init; } = UrlOf;

    public NodeProcess this[int node] => _nodes[node];

    public static string UrlOf(int node) =>
        string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{8_080 + node}");

    /// <summary>
    /// Waits until the nodes are ready, and uses the pages. What goes wrong is printed, with the ends of the logs.
    /// </summary>
    /// <returns>0 where all went as it should.</returns>
    public Task<int> BrowseAsync(IEnumerable<string> arguments, Func<IBrowser, Task> use) =>
        BrowseAsync(async playwright =>
        {
            // After a failure, the browser ends with the network. Closing it could hang, and hide the failure.
            var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = Chromium, Args = arguments });
            await use(browser);
            await browser.CloseAsync();
        });

    /// <summary>The same for a caller that starts its own browsers.</summary>
    public async Task<int> BrowseAsync(Func<IPlaywright, Task> use)
    {
        using var playwright = await Playwright.CreateAsync();
        try
        {
            await Task.WhenAll(Enumerable.Range(0, _nodes.Count).Select(ReadyAsync));
            await use(playwright);
            return 0;
        }
        catch (Exception cause) when (cause is PlaywrightException or TimeoutException or XunitException)
        {
            Console.WriteLine(cause);
            foreach (var log in Directory.GetFiles(_data.FullName, "*.log").Order())
                Console.WriteLine($"{log}:\n{string.Join('\n', File.ReadLines(log).TakeLast(25))}");
            return 1;
        }
    }

    /// <summary>Starts a node that has ended, and waits until it is ready.</summary>
    public Task RestartAsync(int node)
    {
        _nodes[node] = Start(node);
        return ReadyAsync(node);
    }

    public void KillJanus(int node) =>
        Process
            .GetProcessesByName("janus")
            .Single(p => File.ReadAllText($"/proc/{p.Id}/stat").Split(' ')[3] == $"{this[node].Id}")
            .Kill();

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
            await node.KillAsync();
        _data.Delete(recursive: true);
    }

    private NodeProcess Start(int node, bool withMedia, string[] more, string[] wrapper)
    {
        string[] media = withMedia
            ?
            [
                "--Cluster:Media:Janus",
                "janus",
                "--Cluster:Media:PublicAddress",
                OwnNetwork.Address,
                "--Cluster:Media:UdpPorts",
                $"{20_000 + (1_000 * node)}-{20_999 + (1_000 * node)}",
            ]
            : [];
        string[] command =
        [
            .. wrapper,
            "dotnet",
            Path.Combine(AppContext.BaseDirectory, "Cluster.Sample.dll"),
            "--TrustThisMachine=true",
            "--urls",
            UrlOf(node),
            "--Cluster:Node:Name",
            $"node{node + 1}",
            "--Cluster:Data",
            _data.FullName,
            "--Cluster:Secret",
            "only for this test",
            .. media,
            .. more,
        ];
        _commands[node] = command;
        return Start(node);
    }

    private NodeProcess Start(int node) =>
        NodeProcess.Start(
            _commands[node][0],
            _commands[node][1..],
            Path.Combine(_data.FullName, $"node{node + 1}.log")
        );

    private async Task ReadyAsync(int node)
    {
        using var http = new HttpClient();
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(50))
        {
            try
            {
                if ((await http.GetAsync(new Uri($"{Urls(node)}/health/ready"))).IsSuccessStatusCode)
                    return;
            }
            catch (HttpRequestException)
            {
                // It does not listen yet.
            }
            if (watch.Elapsed > TimeSpan.FromSeconds(40))
                throw new TimeoutException($"Node {node + 1} was not ready after 40 s.");
        }
    }
}
