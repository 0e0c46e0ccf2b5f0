using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests;

/// <summary>The sample's <c>/metrics</c> and the shipped alert rules, with Prometheus itself.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Program)]
public sealed partial class PrometheusTests : IAsyncDisposable
{
    private const string Token = "the-token-of-prometheus";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(40);
    private static readonly string Rules = Path.Combine(AppContext.BaseDirectory, "prometheus-alerts.yml");

    private readonly SampleCluster _cluster = new(0);
    private readonly HttpClient _http = new();
    private readonly int _port = TestPorts.Next();

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _cluster.DisposeAsync();
    }

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task Each_alert_fires_on_its_fault_and_none_on_a_healthy_cluster()
    {
        var cases = Path.Combine(AppContext.BaseDirectory, "prometheus-alerts.test.yml");
        Assert.All(AlertName().Matches(File.ReadAllText(Rules)), alert =>
            Assert.Contains(alert.Groups[1].Value, File.ReadAllText(cases), StringComparison.Ordinal)
        );
        using var tool = Process.Start(
            new ProcessStartInfo("promtool", ["test", "rules", cases])
            {
                RedirectStandardError = true,
                RedirectStandardOutput = true,
            }
        )!;
        var said = await Task.WhenAll(tool.StandardError.ReadToEndAsync(), tool.StandardOutput.ReadToEndAsync());
        await tool.WaitForExitAsync();
        Assert.True(tool.ExitCode == 0, string.Concat(said));
    }

    [Fact]
    public async Task Prometheus_finds_the_metrics_of_the_rules_and_notices_a_node_that_dies()
    {
        File.WriteAllText(_cluster.Folder.At("token"), $"{Token}\r\n");
        _cluster.Nodes.AddRange(
            _cluster.Add("node1", "--Metrics:SecretFile", _cluster.Folder.At("token")),
            _cluster.Add("node2")
        );
        await _cluster.StartAsync();
        Assert.Equal(HttpStatusCode.NotFound, await ScrapeAsync(_cluster[1], Token));
        foreach (var wrong in (string?[])[null, SampleCluster.Secret.Replace(' ', '-')])
            Assert.Equal(HttpStatusCode.Unauthorized, await ScrapeAsync(_cluster[0], wrong));
        Assert.Equal(HttpStatusCode.OK, await ScrapeAsync(_cluster[0], Token));

        await using var prometheus = StartPrometheus();
        await using var client = new ClusterClient(new() { Hosts = [_cluster[0].Clients], User = "ann" });
        await client.ConnectAsync();
        await client.JoinAsync("lobby");
        await client.SayAsync("lobby", "Hello");
        Assert.Equal(
            0,
            await Tool.RunAsync(
                ["backup", _cluster.Folder.At("backups"), "--store", _cluster.Store],
                TextWriter.Null,
                TextWriter.Null
            )
        );

        // Only a node with a feed handler, with a problem, or on PostgreSQL has those that are left out.
        string[] absent = ["actorcluster_feed_lag_seconds", "actorcluster_condition"];
        foreach (var metric in MetricsOfRules().Except(absent).Where(name => !IsOfPostgres(name)))
            await HasAsync(metric);
        await HasAsync("actorcluster_messages_total == 1 and actorcluster_client_connections == 1");
        await HasAsync("dotnet_process_memory_working_set_bytes and dotnet_process_cpu_count");
        await ShowsUsageAsync();
        Assert.Empty(await QueryAsync("""ALERTS{alertname=~".*Node.*"}"""));

        await _cluster[0].KillAsync();
        await HasAsync("""ALERTS{alertname="ActorClusterNodeDown"}""");
    }

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task A_node_shows_its_standby_and_warns_when_commits_have_one_copy()
    {
        using var primary = new PostgresServer();
        using var standby = primary.Standby();
        primary.Restart("synchronous_standby_names=*");
        var store = $"{primary.ConnectionString};Host={primary.Host},{standby.Host}";
        _cluster.Nodes.Add(
            _cluster.Add(
                "node1",
                "--Metrics:Secret",
                Token,
                "--Cluster:Store:Sqlite",
                null,
                "--Cluster:Store:Postgres",
                store
            )
        );
        File.WriteAllText(_cluster.Folder.At("token"), Token);
        await _cluster.StartAsync();
        await using var prometheus = StartPrometheus();
        foreach (var metric in MetricsOfRules().Where(IsOfPostgres))
            await HasAsync(metric);
        await HasAsync("actorcluster_database_copies == 2");
        var usage = new Uri(_cluster[0].Clients, "/cluster/api/usage?user=operator");
        Assert.Equal(
            ["mirrored", "synchronous"],
            (await ReadAsync(usage))["databases"]!.AsArray().Select(row => (string?)row!["state"])
        );

        standby.Stop();
        primary.Restart();

        await HasAsync("""ALERTS{alertname="ActorClusterOneCopy"} and on() actorcluster_node_findings > 0""");
        await HasAsync(
            """ALERTS{alertname="ActorClusterCondition",actorcluster_condition_code="one-copy",severity="warning"}"""
        );
        Assert.Equal(
            ["one copy"],
            (await ReadAsync(usage))["databases"]!.AsArray().Select(row => (string?)row!["state"])
        );
    }

    private static IEnumerable<string> MetricsOfRules() =>
        MetricName().Matches(File.ReadAllText(Rules)).Select(name => name.Value).Distinct();

    private static bool IsOfPostgres(string metric) =>
        metric.StartsWith("actorcluster_database_", StringComparison.Ordinal);

    /// <summary>The other node shows the first one's figures.</summary>
    private async Task ShowsUsageAsync()
    {
        var usage = new Uri(_cluster[1].Clients, "/cluster/api/usage?user=operator");
        await Await.UntilAsync(
            "a client on node1",
            Limit,
            async () => (int?)(await ReadAsync(usage))["usage"]![0]!["connections"] == 1,
            () => _http.GetStringAsync(usage)
        );
        var now = await ReadAsync(usage);
        Assert.All(["uptimeSeconds", "memoryMb", "freeDiskMb"], figure =>
            Assert.True((long)now["usage"]![0]![figure]! > 0, figure)
        );
        Assert.EndsWith("backups", (string)now["backup"]![0]!["folder"]!, StringComparison.Ordinal);
        var history = (await ReadAsync(new Uri(usage, "history?user=operator")))["history"]![0]!;
        Assert.Contains(history["messagesPerSecond"]!.AsArray(), rate => (double)rate! > 0);
        Assert.Contains(history["p99Ms"]!.AsArray(), latency => (double?)latency > 0);
    }

    private NodeProcess StartPrometheus()
    {
        File.WriteAllText(
            _cluster.Folder.At("prometheus.yml"),
            $$"""
            global: { scrape_interval: 1s, evaluation_interval: 1s }
            rule_files: ["{{Rules}}"]
            scrape_configs:
              - job_name: actorcluster
                authorization: { credentials_file: token }
                static_configs: [{ targets: ["{{_cluster[0].Clients.Authority}}"] }]
            """
        );
        return NodeProcess.Start(
            "prometheus",
            [
                $"--config.file={_cluster.Folder.At("prometheus.yml")}",
                $"--storage.tsdb.path={_cluster.Folder.At("tsdb")}",
                $"--web.listen-address=127.0.0.1:{_port}",
            ],
            _cluster.Folder.At("prometheus.log")
        );
    }

    private Task<TimeSpan> HasAsync(string query) =>
        Await.UntilAsync(
            query,
            Limit,
            async () => (await QueryAsync(query)).Count > 0,
            async () =>
                string.Join(
                    ' ',
                    (await QueryAsync("""{__name__=~"actorcluster.*|up"}"""))
                        .Select(one => one!["metric"]!["__name__"])
                        .DistinctBy(name => $"{name}")
                )
        );

    private async Task<JsonArray> QueryAsync(string query)
    {
        try
        {
            return (
                await ReadAsync(new Uri($"http://127.0.0.1:{_port}/api/v1/query?query={Uri.EscapeDataString(query)}"))
            )["data"]!["result"]!.AsArray();
        }
        catch (HttpRequestException)
        {
            return []; // It is still starting.
        }
    }

    private async Task<JsonNode> ReadAsync(Uri url) => JsonNode.Parse(await _http.GetStringAsync(url))!;

    private async Task<HttpStatusCode> ScrapeAsync(SampleNode node, string? token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(node.Clients, "/metrics?user=operator"));
        if (token is not null)
            request.Headers.Authorization = new("Bearer", token);
        using var answer = await _http.SendAsync(request);
        return answer.StatusCode;
    }

    [GeneratedRegex(@"alert: (\w+)")]
    private static partial Regex AlertName();

    [GeneratedRegex(@"(?<![.\w])actorcluster_(?!task_name|condition_)\w+")]
    private static partial Regex MetricName();
}
