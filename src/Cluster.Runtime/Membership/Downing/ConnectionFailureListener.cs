using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>
/// Reports the addresses of nodes whose connection has broken, or that are unreachable. That does not prove a crash,
/// but is a reason to check for one.
/// </summary>
internal sealed class ConnectionFailureListener : ReceiveActor
{
    /// <param name="suspect">Called with the address of a node that may have crashed.</param>
    /// <param name="quarantinedBy">Called with the address of a node that has quarantined this one.</param>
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
        Context.System.EventStream.Subscribe(Self, typeof(DisassociatedEvent));
        Context.System.EventStream.Subscribe(Self, typeof(AssociationErrorEvent));
        Context.System.EventStream.Subscribe(Self, typeof(ThisActorSystemQuarantinedEvent));
        Cluster.Get(Context.System).Subscribe(Self, typeof(ClusterEvent.UnreachableMember));
    }

    protected override void PostStop()
    {
        Context.System.EventStream.Unsubscribe(Self);
        Cluster.Get(Context.System).Unsubscribe(Self);
    }
}
