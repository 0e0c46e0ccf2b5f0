using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>A queued request to acquire or release a lease.</summary>
/// <param name="Lease">The lease's name, owner and timeouts.</param>
/// <param name="Takes">True to acquire the lease, false to release it.</param>
/// <param name="Lost">Called if the acquired lease is lost later; null for no callback.</param>
internal sealed record LeaseWish(LeaseSettings Lease, bool Takes, Action<Exception?>? Lost)
{
    public TaskCompletionSource<bool> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
