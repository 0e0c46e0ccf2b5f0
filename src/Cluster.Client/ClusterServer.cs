namespace ActorCluster.Client;

/// <summary>A node that takes clients.</summary>
/// <param name="Name">In the cluster.</param>
/// <param name="Url">Where clients reach it.</param>
/// <param name="Description">What its operator calls it, for people; may be empty.</param>
public sealed record ClusterServer(string Name, Uri Url, string Description);
