using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Lifecycle;

/// <summary>A part of a node. Its methods are the stages of the node's start and stop, declared in the order in which they run.</summary>
/// <remarks>A stage runs for all features, in the order in which they were added, before the next begins. Stop stages run in reverse.</remarks>
internal abstract class NodeFeature
{
    /// <summary>Its tables. They are created whether or not the application uses the feature, since other nodes may.</summary>
    public virtual IReadOnlyList<Migration> Migrations => [];

    /// <summary>What an operator should look at right now; nulls are passed over.</summary>
    public virtual IEnumerable<string?> Warnings => [];

    /// <summary>The application has made all its calls: checks what depends on several of them, and adds controllers.</summary>
    /// <exception cref="ClusterStartException">The node must not start.</exception>
    public virtual void Configure(NodeContext context) { }

    public virtual Task BeforeDatabaseAsync(NodeContext context) => Task.CompletedTask;

    /// <summary>Its work in the transaction that applies the migrations; null for none.</summary>
    public virtual IPreparationStep? Schema(NodeContext context) => null;

    public virtual Task BeforeJoiningAsync(NodeContext context) => Task.CompletedTask;

    /// <summary>The incarnation exists, and is about to look for the others.</summary>
    public virtual void Joining(NodeContext context, MembershipAgent membership) { }

    /// <summary>The node is a member.</summary>
    public virtual Task JoinedAsync(NodeContext context, MembershipAgent membership) => Task.CompletedTask;

    public virtual Task StartRegionsAsync(NodeContext context) => Task.CompletedTask;

    public virtual Task RegionsStartedAsync(NodeContext context, MembershipAgent membership) => Task.CompletedTask;

    /// <summary>The readiness probe: returns why the feature does not work yet, or null. It is repeated until it passes.</summary>
    public virtual Task<ProbeFailure?> ProbeAsync() => Task.FromResult<ProbeFailure?>(null);

    /// <summary>The node is ready and the application has started, so the node may take work that others could do.</summary>
    public virtual void Serve(NodeContext context, MembershipAgent membership) { }

    /// <summary>Hands clients and work to other nodes, while this one is still a member. All features do so at once.</summary>
    public virtual Task StopServingAsync() => Task.CompletedTask;

    /// <summary>The node has left the cluster. When this returns, others may take it for gone.</summary>
    public virtual Task LeftAsync() => Task.CompletedTask;

    /// <summary>The incarnation has ended, also by a failed start: releases what the feature holds.</summary>
    public virtual Task StoppedAsync() => Task.CompletedTask;
}

/// <summary>Why a readiness probe did not pass.</summary>
/// <param name="Reason">For the health check.</param>
/// <param name="IsOfTheDatabase">A restart of the node would not help.</param>
internal sealed record ProbeFailure(string Reason, bool IsOfTheDatabase);
