using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using Xunit.Abstractions;

namespace ActorCluster.Design.Tests;

/// <summary>The node controller is a singleton actor, which any node asks through its proxy.</summary>
public sealed class NodeControllerTests(ITestOutputHelper output) : ThreeNodes(output)
{
    [Fact]
    public async Task It_runs_on_one_node_and_moves_with_a_higher_term_if_that_crashes()
    {
        await using var cluster = new TestCluster(Output)
        {
            With = akka => akka.WithJob<Report>("report"),
            Settings = (_, options) => options.Schedules["nightly"] = new() { Job = "report", Cron = "0 0 3 * * ?" },
        };
        var nodes = await StartAsync(cluster);
        var before = await AskAllAsync(nodes);
        Assert.Equal(["nightly"], before.Schedules);

        var others = await CrashAsync(nodes.Single(node => node.Name == before.Node), nodes);

        var after = await AskAllAsync(others);
        Assert.Contains(after.Node, others.Select(node => node.Name));
        Assert.True(after.Term > before.Term);
    }

    [Fact]
    public async Task A_node_that_has_no_jobs_can_ask_it_too()
    {
        var started = 0;
        await using var cluster = new TestCluster(Output)
        {
            With = akka => _ = Interlocked.Increment(ref started) == 1 ? akka.WithJob<Report>("report") : akka,
        };

        Assert.Equal("ann", (await AskAllAsync(await StartAsync(cluster))).Node);
    }

    /// <summary>All proxies must lead to the same term.</summary>
    private static async Task<NodeController.Status> AskAllAsync(TestNode[] nodes)
    {
        List<NodeController.Status> answers = [];
        foreach (var node in nodes)
        {
            var probe = node.CreateTestProbe();
            probe.Send(node.Region<NodeController>(), new NodeController.GetStatus());
            answers.Add(await probe.ExpectMsgAsync<NodeController.Status>(Patience));
        }

        return Assert.Single(answers.DistinctBy(answer => (answer.Node, answer.Term)));
    }

    private sealed class Report : IJob
    {
        public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult("");
    }
}
