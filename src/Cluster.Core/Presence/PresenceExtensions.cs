using ActorCluster.Presence;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds presence to a node.</summary>
public static class PresenceExtensions
{
    /// <summary>Hosts presence, which tracks who is online. The application calls <see cref="IPresence"/>.</summary>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="role">
    /// Hosts them only on the members with this Akka.Cluster role, which must be the same on all nodes; null for every
    /// node. While no member has the role, calls fail as retryable.
    /// </param>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithPresence(this AkkaConfigurationBuilder akka, string? role = null) =>
        NodeModules.Enable<PresenceFeature>(akka, role);
}
