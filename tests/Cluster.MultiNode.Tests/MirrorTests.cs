using ActorCluster.MultiNode.Tests.Nemesis.Mirror;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// The files of <c>actorcluster mirror</c> on three hosts. Each run also checks the journal and the feed.
/// </summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Root)]
public sealed class MirrorTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public Task The_standby_takes_over_although_it_lags_and_the_repaired_server_catches_up() =>
        RunAsync("standby-lags");

    [Theory]
    [Trait(Duration.Name, Duration.Long)]
    [InlineData("primary-dies,failback,standby-dies,witness-dies")]
    [InlineData("servers-cut,primary-witness-cut,standby-witness-cut")]
    [InlineData("primary-cut-off,primary-paused,certificate")]
    [InlineData("survivor-dies,disk-lost")]
    public Task No_fault_loses_a_message_or_promotes_a_stale_standby(string faults) => RunAsync(faults);

    [Theory]
    [Trait(Duration.Name, Duration.Long)]
    [InlineData(FarmRun.Scenario, "2")]
    [InlineData(MirrorRun.BalancedScenario, "1")]
    public async Task Behind_the_servers_own_balancers_no_fault_loses_a_message(string scenario, string runs)
    {
        var report = await NemesisTests.RunAsync(output, "--scenario", scenario, "--runs", runs, "--users", "6");
        Assert.True(report.GetProperty("feedEvents").GetInt64() > 100, "The feed was not checked.");
    }

    private async Task RunAsync(string faults)
    {
        var report = await NemesisTests.RunAsync(
            output,
            "--scenario",
            MirrorRun.Scenario,
            "--only",
            faults,
            "--users",
            "4"
        );
        Assert.True(report.GetProperty("feedEvents").GetInt64() > 100, "The feed was not checked.");
        Assert.Equal(report.GetProperty("maxRecoveryMs").GetInt64(), report.GetProperty("longestWaitMs").GetInt64());
    }
}
