using ActorCluster.ChatRooms;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds chat rooms to a node.</summary>
public static class ChatRoomExtensions
{
    /// <summary>Hosts chat rooms. The application calls them through <c>IChatRooms</c>.</summary>
    /// <remarks>
    /// If this method, <c>WithPresence</c> or <c>WithConferences</c> is called twice, the last call decides the role,
    /// so a later call without a role removes it. Their shard regions are called <c>actorcluster-room</c>,
    /// <c>actorcluster-presence</c> and <c>actorcluster-conference</c>; the application must not use these names.
    /// During a network partition, a room on the caller's side keeps working if its shard has been used before. A new
    /// shard needs the coordinator, which may be on the other side.
    /// </remarks>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="role">
    /// Hosts them only on the members with this Akka.Cluster role, which must be the same on all nodes; null for every
    /// node. While no member has the role, calls fail as retryable.
    /// </param>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithChatRooms(this AkkaConfigurationBuilder akka, string? role = null) =>
        NodeModules.Enable<ChatFeature>(akka, role);
}
