using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>A queued request to acquire or release a lease.</summary>
/// <param name="Lease">The lease's name, owner and timeouts.</param>
/// <param name="IsAcquire">True to acquire the lease, false to release it.</param>
/// <param name="OnLost">Called if the acquired lease is lost later; null for no callback.</param>
internal sealed record LeaseRequest(LeaseSettings Lease, bool IsAcquire, Action<Exception?>? OnLost)
{
    public TaskCompletionSource<bool> Completion { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
