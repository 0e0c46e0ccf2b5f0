namespace ActorCluster.Membership;

/// <summary>How an incarnation, which is one run of a node, has ended.</summary>
/// <param name="ExitCode">The exit code of the process, unless the node restarts.</param>
/// <param name="Reason">One line for the operator.</param>
/// <param name="Restarts">True if nothing is wrong with this node, so that a new incarnation may join at once.</param>
internal sealed record NodeEnd(int ExitCode, string Reason, bool Restarts);
