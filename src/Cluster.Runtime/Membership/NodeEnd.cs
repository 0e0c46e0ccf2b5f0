namespace ActorCluster.Membership;

/// <summary>How an incarnation ended.</summary>
/// <param name="ExitCode">The exit code of the process, unless the node restarts.</param>
/// <param name="Reason">One line for the operator.</param>
/// <param name="Restarts">Nothing is wrong with this node, so a new incarnation may join at once.</param>
internal sealed record NodeEnd(int ExitCode, string Reason, bool Restarts);
