using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Lifecycle;

/// <summary>
/// A part of a node. Its methods are the stages of the node's start and stop, declared in the order in which they run.
/// </summary>
/// <remarks>
/// A stage runs for all features, in the order in which they were added, before the next begins. Stop stages run in
/// reverse.
/// </remarks>
internal abstract class NodeFeature
{
    /// <summary>The current warnings for operators. Null entries are ignored.</summary>
    public virtual IEnumerable<Finding?> Warnings => [];

    /// <summary>
    /// Runs after the application has made all its configuration calls. It validates what depends on several of them,
    /// and adds controllers.
    /// </summary>
    /// <exception cref="ClusterStartException">The node must not start.</exception>
    public virtual void Configure(NodeContext context) { }

    /// <summary>Runs before the database is migrated.</summary>
    public virtual Task BeforeDatabaseAsync(NodeContext context) => Task.CompletedTask;

    /// <summary>Returns the feature's work in the transaction that applies the migrations; null for none.</summary>
    public virtual IPreparationStep? SchemaStep(NodeContext context) => null;

    /// <summary>Runs after the database was migrated, and before the node registers in the membership table.</summary>
    public virtual Task BeforeJoiningAsync(NodeContext context) => Task.CompletedTask;

    /// <summary>Runs when the incarnation exists, just before it looks for the other nodes.</summary>
    public virtual void Joining(NodeContext context, MembershipAgent membership) { }

    /// <summary>Runs when the node has become a member.</summary>
    public virtual Task JoinedAsync(NodeContext context, MembershipAgent membership) => Task.CompletedTask;

    /// <summary>Starts the feature's shard regions of Akka.Cluster.Sharding.</summary>
    public virtual Task StartRegionsAsync(NodeContext context) => Task.CompletedTask;

    /// <summary>Runs when all features have started their shard regions.</summary>
    public virtual Task RegionsStartedAsync(NodeContext context, MembershipAgent membership) => Task.CompletedTask;

    /// <summary>
    /// The readiness probe. Returns why the feature does not work yet, or null if it does. It is retried until it
    /// passes.
    /// </summary>
    public virtual Task<ProbeFailure?> ProbeAsync() => Task.FromResult<ProbeFailure?>(null);

    /// <summary>
    /// Runs when the node is ready and the application has started. From then on, the node may take work that other
    /// nodes could do.
    /// </summary>
    public virtual void Serve(NodeContext context, MembershipAgent membership) { }

    /// <summary>
    /// Hands clients and work to other nodes, while this one is still a member. This stage runs concurrently for all
    /// features.
    /// </summary>
    public virtual Task StopServingAsync() => Task.CompletedTask;

    /// <summary>
    /// Runs when the node has left the cluster. After it returns, other nodes may treat this one as gone.
    /// </summary>
    public virtual Task LeftAsync() => Task.CompletedTask;

    /// <summary>
    /// Releases the feature's resources when the incarnation has ended, including after a failed start.
    /// </summary>
    public virtual Task StoppedAsync() => Task.CompletedTask;
}

/// <summary>Why a readiness probe did not pass.</summary>
/// <param name="Reason">The text that the health check shows.</param>
/// <param name="IsCausedByDatabase">
/// Whether the database is the cause, so that a restart of the node would not help.
/// </param>
internal sealed record ProbeFailure(string Reason, bool IsCausedByDatabase);
