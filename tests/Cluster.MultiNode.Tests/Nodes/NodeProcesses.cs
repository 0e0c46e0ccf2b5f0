namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>The tests whose processes need both cores at times. They run one after another.</summary>
[CollectionDefinition(nameof(NodeProcesses), DisableParallelization = true)]
public sealed class NodeProcesses;
