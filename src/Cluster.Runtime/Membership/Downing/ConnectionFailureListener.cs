using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>
/// Reports addresses whose connection broke or that are unreachable. That is no proof of a crash, but a reason to
/// check.
/// </summary>
internal sealed class ConnectionFailureListener : ReceiveActor
{
    public ConnectionFailureListener(Action<Address> suspect, Action<Address> quarantinedBy)
    {
        Receive<DisassociatedEvent>(e => suspect(e.RemoteAddress));
        Receive<AssociationErrorEvent>(e => suspect(e.RemoteAddress));
        Receive<ThisActorSystemQuarantinedEvent>(e =>
        {
            suspect(e.RemoteAddress);
            quarantinedBy(e.RemoteAddress);
        });
        Receive<ClusterEvent.UnreachableMember>(e => suspect(e.Member.Address));
        Receive<ClusterEvent.CurrentClusterState>(_ => { });
    }

    protected override void PreStart()
    {
        foreach (
            var kind in new[]
            {
                typeof(DisassociatedEvent),
                typeof(AssociationErrorEvent),
                typeof(ThisActorSystemQuarantinedEvent),
            }
        )
            Context.System.EventStream.Subscribe(Self, kind);
        Cluster.Get(Context.System).Subscribe(Self, typeof(ClusterEvent.UnreachableMember));
    }

    protected override void PostStop()
    {
        Context.System.EventStream.Unsubscribe(Self);
        Cluster.Get(Context.System).Unsubscribe(Self);
    }
}
