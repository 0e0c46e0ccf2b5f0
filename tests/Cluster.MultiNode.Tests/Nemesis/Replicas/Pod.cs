using System.Net;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis.Replicas;

/// <summary>The sample server in a network namespace, which is probed and stopped as the kubelet would.</summary>
internal sealed class Pod(RenderedChart chart, NodePlace place, string folder, Uri service, Action<string> report)
{
    /// <summary>How much later the service learns that a pod is ready, or is not.</summary>
    private static readonly TimeSpan s_endpointLag = TimeSpan.FromSeconds(2);

    private readonly string _address = place.Link.Split(':')[0];
    private NodeProcess _process = null!;
    private volatile bool _isDeleted;
    private volatile bool _isReady;
    private volatile bool _isEndpoint;
    private int _starts;

    public string Name => Path.GetFileName(folder);

    public NodePlace Place => place;

    public bool IsReady => _isReady;

    public IPEndPoint? Endpoint => _isEndpoint ? new(IPAddress.Parse(place.Clients.Host), chart.PortOf("http")) : null;

    public void Start()
    {
        string[] command =
        [
            .. place.Within,
            "env",
            .. chart.EnvironmentOf(Name, _address, folder),
            "dotnet",
            SampleNode.Assembly,
            "--TrustThisMachine=true",
            // IPv4 only, because the sample would not trust ?user= from ::ffff:127.77.0.254.
            $"--urls=http://0.0.0.0:{chart.PortOf("http")}",
            $"--Cluster:Node:Clients={service}",
            .. FeedWitness.Settings,
        ];
        _process = NodeProcess.Start(command[0], command[1..], $"{folder}.{++_starts}.log");
        _ = ProbeAsync("readinessProbe", isReady => SetReady(isReady && !_isDeleted));
        _ = ProbeAsync("livenessProbe", isAlive =>
        {
            if (!isAlive)
                report($"{Name} failed its liveness probe.");
        });
    }

    /// <summary>Kills the container. The pod keeps its name, address and volumes for the next start.</summary>
    public async Task KillAsync()
    {
        await _process.KillAsync();
        SetReady(false);
    }

    public async Task DeleteAsync()
    {
        _isDeleted = true;
        SetReady(false);
        await Task.Delay(chart.PreStop);
        if (await _process.StopAsync(chart.Grace - chart.PreStop) is var code and not 0)
            report($"{Name} answered SIGTERM with {(object?)code ?? "nothing"}.");
    }

    private void SetReady(bool isReady)
    {
        _isReady = isReady;
        _ = Task.Delay(s_endpointLag).ContinueWith(_ => _isEndpoint = isReady, TaskScheduler.Default);
    }

    private async Task ProbeAsync(string name, Action<bool> decide)
    {
        var (probe, process, failures) = (chart.Probe(name, _address), _process, 0);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = probe.Timeout };
        using var timer = new PeriodicTimer(probe.Period);
        while (await timer.WaitForNextTickAsync() && !process.HasExited)
        {
            Task asked = http.GetStringAsync(probe.Url);
            await asked.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            failures = asked.IsCompletedSuccessfully ? 0 : failures + 1;
            if (failures == 0 || failures == probe.Failures)
                decide(failures == 0);
        }
    }
}
