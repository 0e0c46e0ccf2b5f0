using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// A node that starts on a full disk says so once, waits, and starts when there is room: a unit that has ended with 64
/// would stay down.
/// </summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Root)]
public sealed class FullDiskStartTests
{
    [Theory]
    [InlineData(true)] // The sample keeps its secret there.
    [InlineData(false)] // The store alone.
    public async Task A_node_waits_for_room(bool needsSecret)
    {
        using var folder = new TestFolder();
        await using var disk = await SmallDisk.MountAsync(folder.Path, megabytes: 4);
        disk.Fill();
        await using var cluster = new SampleCluster(0, disk.At("cluster.db"));
        var node = cluster.Add(
            "node1",
            "--Cluster:Data",
            disk.At("data"),
            "--Cluster:Secret",
            needsSecret ? null : SampleCluster.Secret
        );
        cluster.Nodes.Add(node);
        await node.StartAsync();
        await Await.UntilAsync(
            "node1 says that it waits for room",
            SampleNode.StartLimit,
            () => Task.FromResult(Complaints(node) > 0),
            () => Task.FromResult(node.Log)
        );
        // It tries twice a second: by now it has been refused several times, and has neither ended nor said so again.
        await Assert.ThrowsAnyAsync<Exception>(() => node.ReadyAsync(TimeSpan.FromSeconds(2)));
        Assert.Equal(1, Complaints(node));
        disk.Free();
        await node.ReadyAsync();
        Assert.DoesNotContain("   at ", node.Log, StringComparison.Ordinal);
        Assert.Equal("", await cluster.StopAsync());
    }

    private static int Complaints(SampleNode node) =>
        node.Lines.Count(l =>
            l.Contains("Startup is waiting: ", StringComparison.Ordinal)
            && l.Contains("full", StringComparison.OrdinalIgnoreCase)
        );
}
