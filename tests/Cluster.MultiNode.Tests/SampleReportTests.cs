using System.Text.Json.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>What the sample server tells its operators.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Linux)]
public sealed class SampleReportTests : IAsyncDisposable
{
    private const string Time = @"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z";

    private readonly SampleCluster _cluster = new(0);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task The_log_has_dates_and_can_be_JSON()
    {
        _cluster.Nodes.AddRange(
            _cluster.Add("node1"),
            _cluster.Add("node2", "--Logging:Console:FormatterName", "json")
        );

        await _cluster.StartAsync();

        Assert.Equal("", await _cluster.StopAsync());
        Assert.Matches($"{Time} info: ", _cluster[0].Lines[^1]);
        Assert.Matches(Time, $"{JsonNode.Parse(_cluster[1].Lines[^1])!["Timestamp"]}");
    }

    [Fact]
    public async Task A_node_that_was_paused_reports_no_outage_of_the_database()
    {
        var node = _cluster.Add(
            "node1",
            "--Cluster:Notify:Gather",
            "1s",
            "--Cluster:Notify:Webhook:Url",
            $"http://127.0.0.1:{TestPorts.Next()}/",
            "--Cluster:Notify:Webhook:Secret",
            "a secret of its own"
        );
        _cluster.Nodes.Add(node);
        await _cluster.StartAsync();

        await _cluster.PauseAsync(node);
        await Task.Delay(TimeSpan.FromSeconds(6), TestContext.Current.CancellationToken);
        node.Resume();

        await Task.Delay(TimeSpan.FromSeconds(4), TestContext.Current.CancellationToken);
        using var http = new HttpClient();
        var events = await http.GetStringAsync(
            new Uri(node.Clients, "/cluster/api/events?user=operator"),
            TestContext.Current.CancellationToken
        );
        Assert.Contains("node1", events, StringComparison.Ordinal);
        Assert.DoesNotContain("The database is", events, StringComparison.Ordinal);
    }
}
