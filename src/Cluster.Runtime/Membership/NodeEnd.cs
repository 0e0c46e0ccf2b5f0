namespace ActorCluster.Membership;

/// <summary>How a node's life ended.</summary>
/// <param name="ExitCode">With which the process ends, unless it begins anew.</param>
/// <param name="Reason">One line for the operator.</param>
/// <param name="Restarts">Nothing is wrong with this node: another life of it may join at once.</param>
internal sealed record NodeEnd(int ExitCode, string Reason, bool Restarts);
