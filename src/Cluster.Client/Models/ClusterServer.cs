namespace ActorCluster.Client;

/// <summary>A node that accepts client connections.</summary>
/// <param name="Name">The node's name in the cluster.</param>
/// <param name="Url">The address at which clients reach the node.</param>
/// <param name="Description">The operator's display text for the node; may be empty.</param>
public sealed record ClusterServer(string Name, Uri Url, string Description);
