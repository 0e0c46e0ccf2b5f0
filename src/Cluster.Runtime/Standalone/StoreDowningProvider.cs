using ActorCluster.Downing;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;

namespace ActorCluster.Standalone;

/// <summary>
/// Lets a database decide which members are downed, in any Akka.NET cluster and with any discovery method.
/// </summary>
/// <remarks>
/// Name this type in <c>akka.cluster.downing-provider-class</c>, and the database in <c>actorcluster.store.sqlite</c>
/// or <c>actorcluster.store.postgres</c>.
/// <para>
/// Heartbeats come from the application's own failure detector. With more than ten nodes, raise its
/// <c>monitored-by-nr-of-members</c>, because each node must monitor all others. Beside ActorCluster's features, the
/// provider uses their database by default; members without them must name that database.
/// </para>
/// </remarks>
public sealed class StoreDowningProvider : IDowningProvider
{
    /// <summary>Called by Akka.Cluster.</summary>
    /// <exception cref="ConfigurationException">
    /// Settings are invalid. The message has one line for each error.
    /// </exception>
    public StoreDowningProvider(ActorSystem system, Cluster cluster)
    {
        ArgumentNullException.ThrowIfNull(system);
        var config = system.Settings.Config;
        var options = StandaloneOptions.Read(config, NodeSetup.Find(system)?.Node.Options.Store);
        var rules = DowningRules.Create(
            options.Downing,
            config.GetString("actorcluster.resolver-class", "") is { Length: > 0 } resolverClass
                ? CreateResolver(resolverClass)
                : null
        );
        DownRemovalMargin = config.GetTimeSpan("actorcluster.down-removal-margin", MarginFor(config, options));
        DowningActorProps = Props.Create(() => new StoreDowning(cluster, options, rules));
    }

    /// <summary>
    /// The time that a node has to stop its actors after it has lost both its links and the database:
    /// <c>actorcluster.down-removal-margin</c>.
    /// </summary>
    /// <remarks>
    /// It is 3 s by default. If Akka's failure detector is configured to tolerate longer pauses, the default grows by
    /// the same amount.
    /// </remarks>
    public TimeSpan DownRemovalMargin { get; }

    /// <inheritdoc />
    public Props DowningActorProps { get; }

    /// <summary>
    /// Computes the default margin. A node stops once it has detected the loss of both the database and a member, but
    /// the others may have downed it long before. So the margin is the longer of those two detection times, less the
    /// second that it takes to remove the node from the cluster.
    /// </summary>
    private static TimeSpan MarginFor(Config config, StandaloneOptions options)
    {
        var detector = config.GetConfig("akka.cluster.failure-detector");
        var linkLossDetectedAfter =
            detector.GetTimeSpan("heartbeat-interval") + detector.GetTimeSpan("acceptable-heartbeat-pause");
        var databaseLossDetectedAfter = NodeTimes
            .FromOptions(options.Downing, options.Store.Postgres.Length > 0)
            .UnresponsiveAfter;
        return (linkLossDetectedAfter > databaseLossDetectedAfter ? linkLossDetectedAfter : databaseLossDetectedAfter)
            - TimeSpan.FromSeconds(1);
    }

    private static ISplitBrainResolver CreateResolver(string name) =>
        Type.GetType(name)?.GetConstructor([])?.Invoke(null) as ISplitBrainResolver
        ?? throw new ConfigurationException(
            $"actorcluster.resolver-class is '{name}'; "
                + $"give 'Type, Assembly' of an {nameof(ISplitBrainResolver)} with a parameterless constructor."
        );
}
