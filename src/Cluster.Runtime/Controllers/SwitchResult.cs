namespace ActorCluster.Controller;

/// <summary>How a switch ended.</summary>
/// <param name="Done">The controller is where it was wanted.</param>
/// <param name="Term">The term as last seen.</param>
/// <param name="Reason">Why not, and what is the case now; empty when done.</param>
public sealed record SwitchResult(bool Done, long Term, string Reason);
