using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Lifecycle;

/// <summary>The services and callbacks that are passed to the stages of each <see cref="NodeFeature"/>.</summary>
/// <param name="node">The node's state.</param>
/// <param name="system">Its actor system.</param>
/// <param name="services">The application's services.</param>
/// <param name="log">The node's log.</param>
internal sealed class NodeContext(NodeState node, ActorSystem system, IServiceProvider services, ILogger log)
{
    private readonly DistinctReasons _databaseReasons = new();

    public ActorSystem System { get; } = system;

    public IServiceProvider Services { get; } = services;

    public ILogger Log { get; } = log;

    /// <summary>Cancelled when the application stops.</summary>
    public required CancellationToken Stopping { get; init; }

    /// <summary>All features in their order, for a feature that works with all of some type.</summary>
    public required IReadOnlyList<NodeFeature> Features { get; init; }

    /// <summary>Ends this incarnation gracefully, for a reason that a restart may fix.</summary>
    public required Action<string> Restart { get; init; }

    /// <summary>
    /// Work that must be done before this node's shard regions can start. In a cluster that ActorCluster runs, the node
    /// joins other members only after these tasks have completed, because shard coordinators wait for a new member's
    /// regions from the moment that it joins.
    /// </summary>
    public List<Task> WarmUps { get; } = [];

    /// <summary>The loops that are stopped when the node stops serving.</summary>
    public BackgroundLoops WhileServing { get; } = new();

    /// <summary>The loops that are stopped when the incarnation has ended.</summary>
    public BackgroundLoops WhileAlive { get; } = new();

    public TaskRunner Tasks { get; } = new(node, log);

    /// <summary>Returns the current warnings of all features.</summary>
    public IEnumerable<Finding> Warnings() => Features.SelectMany(feature => feature.Warnings).OfType<Finding>();

    /// <summary>Runs a background task while the node serves.</summary>
    public void Run(BackgroundTask task) => WhileServing.Start(stop => Tasks.RunAsync(task, stop), Log);

    /// <summary>Shows in the health check what the starting node is waiting for, and logs the first reason.</summary>
    public void ReportWait(string reason)
    {
        if (node.WaitsFor is null)
            Log.StartWaiting(reason);
        node.WaitsFor = reason;
    }

    /// <summary>Like <see cref="ReportWait"/>, but also logs each different reason that follows the first.</summary>
    public void ReportDatabaseWait(string reason)
    {
        if (_databaseReasons.IsNew(reason))
            Log.StartWaiting(reason);
        node.WaitsFor = reason;
    }
}
