using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorCluster.Membership;

/// <summary>
/// Lets the leases and the downing provider, which Akka.NET creates, find the node of their actor system.
/// </summary>
internal sealed class NodeSetup(NodeState node) : Setup
{
    public NodeState Node { get; } = node;

    /// <summary>
    /// Completed by <c>StoreDowningProvider</c> with its incarnation and the identity of its database, so that the node
    /// can share that incarnation and needs no second row.
    /// </summary>
    public TaskCompletionSource<(MembershipAgent Membership, string Database)> DowningProviderMembership { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Returns the actor system's setup; null for an actor system that uses only leases or downing.</summary>
    public static NodeSetup? Find(ActorSystem system) => system.Settings.Setup.Get<NodeSetup>().GetOrElse(null!);
}
