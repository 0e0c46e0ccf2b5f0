using ActorCluster.Conferences;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds conferences to a node.</summary>
public static class ConferenceExtensions
{
    /// <summary>
    /// Hosts conferences on every node. The application calls them through <see cref="IConferences"/>.
    /// </summary>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithConferences(this AkkaConfigurationBuilder akka) =>
        NodeModules.Enable<ConferencesFeature>(akka, role: null);

    /// <summary>
    /// Hosts conferences on the members that have a role. Other nodes that make this call reach them there.
    /// </summary>
    /// <param name="akka">
    /// The builder inside <c>AddAkka</c>, after <c>WithClusterNode</c> or after <c>WithClustering</c>.
    /// </param>
    /// <param name="role">
    /// An Akka.Cluster role, the same on all nodes. While no member has it, calls fail as retryable.
    /// </param>
    /// <inheritdoc cref="ClusterNodeExtensions.WithClusterPersistence" path="/exception" />
    public static AkkaConfigurationBuilder WithConferences(this AkkaConfigurationBuilder akka, string? role) =>
        NodeModules.Enable<ConferencesFeature>(akka, role);
}
