namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>One node with default settings for the tests of a class. Each takes its own users and rooms.</summary>
public sealed class SharedSample : IAsyncLifetime
{
    internal SampleCluster Cluster { get; } = new(1);

    public async ValueTask InitializeAsync() => await Cluster.StartAsync();

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();
}
