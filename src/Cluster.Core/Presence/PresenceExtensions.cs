using ActorCluster.Presence;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds presence to a node.</summary>
public static class PresenceExtensions
{
    /// <summary>
    /// Hosts presence, which tracks the users that are online, on every node. The application calls it through
    /// <see cref="IPresence"/>.
    /// </summary>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithPresence(this AkkaConfigurationBuilder akka) =>
        NodeModules.Enable<PresenceFeature>(akka, role: null);

    /// <summary>
    /// Hosts presence on the members that have a role. Other nodes that make this call reach it there.
    /// </summary>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="role">
    /// An Akka.Cluster role, the same on all nodes. While no member has it, calls fail as retryable.
    /// </param>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithPresence(this AkkaConfigurationBuilder akka, string? role) =>
        NodeModules.Enable<PresenceFeature>(akka, role);
}
