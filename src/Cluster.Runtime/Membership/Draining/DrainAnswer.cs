namespace ActorCluster.Hosting;

/// <summary>The result of a drain request.</summary>
/// <param name="Done">Whether the request is stored in the database.</param>
/// <param name="Reason">Why the request failed; empty if it is done.</param>
public sealed record DrainAnswer(bool Done, string Reason);
