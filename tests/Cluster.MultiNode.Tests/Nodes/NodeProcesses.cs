namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>All tests that start processes: one after another, since each keeps two cores busy at times.</summary>
[CollectionDefinition(nameof(NodeProcesses), DisableParallelization = true)]
public sealed class NodeProcesses;
