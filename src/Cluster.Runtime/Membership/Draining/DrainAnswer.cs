namespace ActorCluster.Hosting;

/// <summary>The result of a request to drain a node, or to cancel its drain; see <see cref="IDrains"/>.</summary>
/// <param name="Done">Whether the request is stored in the database.</param>
/// <param name="Reason">Why the request failed; empty if it is done.</param>
public sealed record DrainAnswer(bool Done, string Reason)
{
    /// <summary>Returns this reply, unless it is a rejection.</summary>
    /// <exception cref="RejectedException">It is a rejection.</exception>
    public DrainAnswer ThrowIfRejected() => Done ? this : throw new RejectedException(Reason);
}
