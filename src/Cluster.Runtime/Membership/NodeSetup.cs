using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorCluster.Membership;

/// <summary>Lets the leases and the downing provider, which Akka.NET creates, find the node of their actor system.</summary>
internal sealed class NodeSetup(NodeState node) : Setup
{
    public NodeState Node { get; } = node;

    /// <summary>Completed by our downing provider with its incarnation and the identity of its database, so that the node needs no second row.</summary>
    public TaskCompletionSource<(MembershipAgent Membership, string Database)> OfDowningProvider { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Null for an actor system that uses only leases or downing.</summary>
    public static NodeSetup? Of(ActorSystem system) => system.Settings.Setup.Get<NodeSetup>().GetOrElse(null!);
}
