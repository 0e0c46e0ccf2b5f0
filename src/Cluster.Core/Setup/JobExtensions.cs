using ActorCluster.Common;
using ActorCluster.Controllers;
using ActorCluster.Jobs;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds work that is queued, and spread over the nodes.</summary>
public static class JobExtensions
{
    /// <summary>Lets this node run jobs of a kind; <see cref="IJobs"/> and <c>Cluster:Schedules</c> queue them.</summary>
    /// <typeparam name="T">The work; its constructor gets services of the program.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="kind">1 to 64 letters, digits, '-', '_' or '.'; null: of the type, as <c>export-room</c> of <c>ExportRoom</c>.</param>
    /// <exception cref="InvalidOperationException">Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.</exception>
    /// <exception cref="ClusterStartException">The name is invalid or already in use.</exception>
    public static AkkaConfigurationBuilder WithJob<T>(this AkkaConfigurationBuilder akka, string? kind = null)
        where T : class, IJob
    {
        ArgumentNullException.ThrowIfNull(akka);
        kind = kind?.ToLowerInvariant() ?? ControllerNames.Of(typeof(T));
        if (!PlainName.Is(kind))
            throw new ClusterStartException($"WithJob: the kind is '{kind}'; {PlainName.Mend}.");
        return CoreFeatures.Of(akka).Get<JobsFeature>().Kinds.TryAdd(kind, typeof(T))
            ? akka
            : throw new ClusterStartException($"WithJob: there are two kinds named '{kind}'; rename one.");
    }
}
