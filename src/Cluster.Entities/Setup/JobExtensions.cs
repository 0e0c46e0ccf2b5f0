using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Jobs;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Registers kinds of job. Jobs are queued in the database and distributed over the nodes.</summary>
public static class JobExtensions
{
    /// <summary>
    /// Lets this node run jobs of a kind; <see cref="IJobs"/> and <c>Cluster:Schedules</c> queue them.
    /// </summary>
    /// <typeparam name="T">The job's implementation. Its constructor gets services of the application.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="kind">
    /// The kind's name: 1 to 64 letters, digits, '-', '_' or '.'. If null, it is derived from the type, so
    /// <c>ExportRoom</c> becomes <c>export-room</c>.
    /// </param>
    /// <exception cref="InvalidOperationException">
    /// Neither <c>WithClusterNode</c> nor <c>WithClustering</c> was called before.
    /// </exception>
    /// <exception cref="ClusterStartException">The name is invalid or already in use.</exception>
    public static AkkaConfigurationBuilder WithJob<T>(this AkkaConfigurationBuilder akka, string? kind = null)
        where T : class, IJob
    {
        ArgumentNullException.ThrowIfNull(akka);
        kind = kind?.ToLowerInvariant() ?? ControllerNames.FromType(typeof(T));
        if (!PlainName.IsValid(kind))
            throw new ClusterStartException($"WithJob: the kind is '{kind}'; {PlainName.FixHint}.");
        return NodeModules.Of(akka).Get<JobsFeature>().Kinds.TryAdd(kind, typeof(T))
            ? akka
            : throw new ClusterStartException($"WithJob: there are two kinds named '{kind}'; rename one.");
    }

    /// <summary>
    /// Like <see cref="WithJob"/>, with the kind's own attempts, back-off and timeout. An operator can override them
    /// under <c>Cluster:JobKinds</c>.
    /// </summary>
    /// <typeparam name="T">The job's implementation. Its constructor gets services of the application.</typeparam>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="options">How the jobs are retried. An invalid value keeps the node from starting.</param>
    /// <param name="kind">The kind's name. If null, it is derived from the type.</param>
    /// <inheritdoc cref="WithJob" path="/exception" />
    public static AkkaConfigurationBuilder WithRetriedJob<T>(
        this AkkaConfigurationBuilder akka,
        JobKindOptions options,
        string? kind = null
    )
        where T : class, IJob
    {
        ArgumentNullException.ThrowIfNull(options);
        kind ??= ControllerNames.FromType(typeof(T));
        NodeModules.Of(akka.WithJob<T>(kind)).Get<JobsFeature>().KindOptions[kind] = options;
        return akka;
    }
}
