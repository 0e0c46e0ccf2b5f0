using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>Somebody wants to take a lease, or to give it back.</summary>
internal sealed record LeaseWish(LeaseSettings Lease, bool Takes, Action<Exception?>? Lost)
{
    public TaskCompletionSource<bool> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
