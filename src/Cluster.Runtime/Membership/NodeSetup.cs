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
    /// Completed by <c>StoreDowningProvider</c>, if the application uses it, with the provider's membership agent and
    /// the identity of its database. If the node uses the same database, it shares that agent, so that the actor system
    /// has only one row in the membership table.
    /// </summary>
    public TaskCompletionSource<(MembershipAgent Membership, string Database)> DowningProviderMembership { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Returns the actor system's setup; null for an actor system that uses only leases or downing.</summary>
    public static NodeSetup? Find(ActorSystem system) => system.Settings.Setup.Get<NodeSetup>().GetOrElse(null!);
}
