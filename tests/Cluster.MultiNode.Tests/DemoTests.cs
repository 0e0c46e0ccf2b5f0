using System.Text.Json;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// The demo as an operator runs it: generated chat against real nodes, with faults; it exits with 0 only when every
/// figure is clean.
/// </summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Linux)]
public sealed class DemoTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(150);

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task Windows_each_with_another_node_killed_are_clean()
    {
        var report = await RunAsync("--nodes", "2", "--windows", "2", "--kill", "1", "--events", "1500");
        Assert.Equal(["node1", "node2"], report.GetProperty("killedNodes").EnumerateArray().Select(n => n.GetString()));
        Assert.True(report.GetProperty("struck").GetInt64() > 0, "The kills met no client.");
    }

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task Restarting_all_nodes_in_turn_is_not_noticed() =>
        await RunAsync("--nodes", "2", "--rolling", "--events", "1500");

    [Fact]
    public async Task A_message_that_a_store_has_lost_turns_the_demo_red()
    {
        var (code, report) = await DemoAsync(typeof(DemoTests).Assembly.Location, "--nodes", "1", "--events", "500");
        Assert.Equal(1, code);
        Assert.InRange(report.GetProperty("lost").GetInt64(), 1, long.MaxValue); // Counts who was delivered it, too.
    }

    private async Task<JsonElement> RunAsync(params string[] arguments)
    {
        var (code, report) = await DemoAsync(SampleNode.Assembly, arguments);
        Assert.Equal(0, code);
        foreach (
            var figure in new[]
            {
                "lost",
                "duplicated",
                "outOfOrder",
                "noticesMissing",
                "strays",
                "unasked",
                "digestsWrong",
                "clientErrors",
            }
        )
            Assert.Equal(0, report.GetProperty(figure).GetInt64());
        Assert.True(report.GetProperty("acknowledged").GetInt64() > 100, "Too little was said to tell anything.");
        return report;
    }

    private async Task<(int Code, JsonElement Report)> DemoAsync(string sample, params string[] arguments)
    {
        using var folder = new TestFolder();
        var log = folder.At("demo.log");
        // What it keeps of a run that is not clean goes with the test; the findings are in its output.
        string[] all =
        [
            $"TMPDIR={folder.Path}",
            "dotnet",
            Path.Combine(AppContext.BaseDirectory, "Cluster.Demo.dll"),
            "--sample",
            sample,
            "--json",
            .. arguments,
        ];
        await using var demo = NodeProcess.Start("env", all, log);
        if (await demo.WaitAsync(Limit) is not { } code)
        {
            await demo.StopAsync(TimeSpan.FromSeconds(30)); // It stops its nodes when it is stopped.
            throw new TimeoutException(
                $"The demo did not end within {Limit.TotalSeconds} s: {await File.ReadAllTextAsync(log)}"
            );
        }
        var text = await File.ReadAllTextAsync(log);
        output.WriteLine(text);
        using var report = JsonDocument.Parse(text.Split('\n').Single(l => l.StartsWith('{')));
        return (code, report.RootElement.Clone());
    }
}
