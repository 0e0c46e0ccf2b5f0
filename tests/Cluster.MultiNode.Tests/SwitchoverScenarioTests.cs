using ActorCluster.MultiNode.Tests.Nemesis;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Root)]
public sealed class SwitchoverScenarioTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task After_a_switchover_behind_one_name_every_acknowledged_message_reaches_the_feed_and_the_index()
    {
        var report = await NemesisTests.RunAsync(output, "--scenario", Switchover.Name, "--nodes", "2");
        Assert.True(report.GetProperty("feedEvents").GetInt64() > 200, "The feed was not checked.");
    }
}
