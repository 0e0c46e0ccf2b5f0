using ActorCluster.Hosting;

namespace ActorCluster.Controller;

/// <summary>The result of moving a controller to another node.</summary>
/// <param name="Done">Whether the controller runs on the requested node.</param>
/// <param name="Term">The fencing token of the controller's latest term (one run on one node), as last read.</param>
/// <param name="Reason">Why the move failed, and the current state; empty if it succeeded.</param>
public sealed record SwitchResult(bool Done, long Term, string Reason)
{
    /// <summary>Returns this reply, unless it is a rejection.</summary>
    /// <exception cref="RejectedException">It is a rejection.</exception>
    public SwitchResult ThrowIfRejected() => Done ? this : throw new RejectedException(Reason);
}
