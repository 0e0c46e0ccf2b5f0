namespace ActorCluster.Hosting;

/// <summary>What became of an order to empty a node.</summary>
/// <param name="Done">It stands in the store.</param>
/// <param name="Reason">Why not, and what is the case; empty when done.</param>
public sealed record DrainAnswer(bool Done, string Reason);
