using ActorCluster.ChatRooms;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds chat rooms to a node.</summary>
public static class ChatRoomExtensions
{
    /// <summary>Hosts chat rooms on every node. The application calls them through <c>IChatRooms</c>.</summary>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithChatRooms(this AkkaConfigurationBuilder akka) =>
        NodeModules.Enable<ChatFeature>(akka, role: null);

    /// <summary>
    /// Hosts chat rooms on the members that have a role. Other nodes that make this call reach them there.
    /// </summary>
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
    /// An Akka.Cluster role, the same on all nodes. While no member has it, calls fail as retryable.
    /// </param>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithChatRooms(this AkkaConfigurationBuilder akka, string? role) =>
        NodeModules.Enable<ChatFeature>(akka, role);
}
