using ActorCluster.Common;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using ActorCluster.Upgrades;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Upgrades;

public sealed class TooOldNodeTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("chat,actorcluster:level=6", false)]
    [InlineData("actorcluster:level=7", false)]
    [InlineData("actorcluster:pins,actorcluster:thumbnails,chat", false)]
    [InlineData("actorcluster:pins,actorcluster:effects,actorcluster:tasks", true)]
    [InlineData("", true)]
    public void A_node_is_too_old_without_a_level_or_the_mark_of_the_release_before(string roles, bool isTooOld) =>
        Assert.Equal(isTooOld, ReleaseLevel.IsTooOld(roles));

    [Fact]
    public async Task A_node_refuses_to_start_and_to_migrate_beside_one_until_that_has_crashed()
    {
        await using var net = new TestNet(output);
        var old = (await net.StartInOrderAsync("old"))[0];
        using var store = new TestStore(old.Node.Store);
        store.Execute(
            "UPDATE ac_life SET roles = 'actorcluster:pins'; DELETE FROM ac_migration WHERE feature = 'search'"
        );

        var refused = net.Start("new");

        Assert.Equal(ExitCodes.Rejected, await refused.Ended);
        await net.NotedAsync("Node old runs a release older than 0.5.0");
        Assert.Equal(0L, store.Execute("SELECT count(*) FROM ac_migration WHERE feature = 'search'"));
        await old.CrashAsync();
        await net.Start("next").ServesWithAsync();
    }

    [Fact]
    public async Task One_that_has_joined_later_is_a_warning()
    {
        await using var net = new TestNet(output)
        {
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(1) },
        };
        var nodes = await net.StartInOrderAsync("new", "old");
        using var store = new TestStore(nodes[0].Node.Store);

        store.Execute("UPDATE ac_life SET roles = '' WHERE name = 'old'");

        await TestCluster.UntilAsync("the new node warns", () =>
            nodes[0].Status.Findings.Any(finding => finding.Text == ReleaseLevel.DescribeTooOld("old"))
        );
    }
}
