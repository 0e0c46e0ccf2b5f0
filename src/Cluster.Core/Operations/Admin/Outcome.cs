namespace ActorCluster.Admin;

/// <summary>The result of an operator's action.</summary>
/// <param name="Done">True if the action was carried out.</param>
/// <param name="Reason">The resulting state, or the reason why the action was not carried out.</param>
internal sealed record Outcome(bool Done, string Reason);
