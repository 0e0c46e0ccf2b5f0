using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Tells Akka's remote watcher again, a few times, that a downed member was removed.</summary>
/// <remarks>
/// A shard region may ask for a shard's location before the shard coordinator knows of the removal. It is then directed
/// to the removed node, and starts to watch the shard region on that node. The remote watcher has already handled the
/// removal, so it would report the watched region as terminated only when a connection fails. That happens at once if
/// the node's process has ended, but takes seconds if the process is paused. Repeating the removal ends the watch at
/// once.
/// </remarks>
internal sealed class RemovalEcho : UntypedActor, IWithTimers
{
    private static readonly TimeSpan[] EchoDelays =
    [
        TimeSpan.FromMilliseconds(50),
        TimeSpan.FromMilliseconds(250),
        TimeSpan.FromMilliseconds(600),
    ];

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ActorSelection _watcher = Context.ActorSelection("/system/remote-watcher");

    public ITimerScheduler Timers { get; set; } = null!; // Set by Akka.NET.

    protected override void PreStart() => _cluster.Subscribe(Self, typeof(ClusterEvent.MemberRemoved));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.MemberRemoved { PreviousStatus: MemberStatus.Down } removed:
                // The removal is reported as a graceful exit. For a downed member, the watcher would start a
                // quarantine, and this member is already quarantined.
                var echo = new Echo(new ClusterEvent.MemberRemoved(removed.Member, MemberStatus.Exiting));
                foreach (var pause in EchoDelays)
                    Timers.StartSingleTimer((removed.Member.UniqueAddress, pause), echo, pause);
                break;
            case Echo(var removed) when _cluster.State.Members.All(m => m.Address != removed.Member.Address):
                _watcher.Tell(removed);
                break;
        }
    }

    private sealed record Echo(ClusterEvent.MemberRemoved Removed);
}
