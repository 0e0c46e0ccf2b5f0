using ActorCluster.Conferences;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds conferences to a node.</summary>
public static class ConferenceExtensions
{
    /// <summary>Hosts conferences. The application calls them through <see cref="IConferences"/>.</summary>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="role">
    /// Hosts them only on the members with this Akka.Cluster role, which must be the same on all nodes; null for every
    /// node. While no member has the role, calls fail as retryable.
    /// </param>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithConferences(this AkkaConfigurationBuilder akka, string? role = null) =>
        NodeModules.Enable<ConferencesFeature>(akka, role);
}
