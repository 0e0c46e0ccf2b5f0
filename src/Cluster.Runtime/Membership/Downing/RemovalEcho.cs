using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Says again that a member is gone to whoever watches something on it.</summary>
/// <remarks>
/// A region that asks where a shard lives before the coordinator has heard of the removal is sent to the removed node. It begins to watch the region there,
/// and would hold on to it until a connection to the node has failed: at once if its process has ended, after seconds if it is frozen.
/// </remarks>
internal sealed class RemovalEcho : UntypedActor, IWithTimers
{
    private static readonly TimeSpan[] Again = [TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(250), TimeSpan.FromMilliseconds(600)];

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ActorSelection _watcher = Context.ActorSelection("/system/remote-watcher");

    public ITimerScheduler Timers { get; set; } = null!; // Given by Akka.

    protected override void PreStart() => _cluster.Subscribe(Self, typeof(ClusterEvent.MemberRemoved));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.MemberRemoved { PreviousStatus: MemberStatus.Down } removed:
                // As if it had left: it is in quarantine already.
                var echo = new Echo(new ClusterEvent.MemberRemoved(removed.Member, MemberStatus.Exiting));
                foreach (var pause in Again) Timers.StartSingleTimer((removed.Member.UniqueAddress, pause), echo, pause);
                break;
            case Echo(var removed) when _cluster.State.Members.All(m => m.Address != removed.Member.Address):
                _watcher.Tell(removed);
                break;
        }
    }

    private sealed record Echo(ClusterEvent.MemberRemoved Removed);
}
