using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// A crash of a real process, with the means that every operating system has. <see cref="FailureTests"/> has the time
/// limits.
/// </summary>
public sealed class KilledNodeTests
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Nothing_acknowledged_is_lost_or_duplicated_when_the_oldest_process_is_killed()
    {
        await using var cluster = new SampleCluster(2);
        await cluster.StartAsync();
        await using var talk = await Talk.BeginAsync(cluster, 4);
        await talk.GoesOnAsync("before the kill", s_patience, 20);

        await cluster[0].KillAsync();

        await talk.GoesOnAsync("after the kill", s_patience, 20);
        Assert.Equal("node2", await cluster[1].MembersUpAsync());
        await talk.EndAsync();
        await cluster[1].KillAsync();
        Assert.Equal("", talk.Judge(cluster.Store));
    }
}
