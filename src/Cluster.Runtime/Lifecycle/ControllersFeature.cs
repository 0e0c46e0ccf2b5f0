using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Runs the node's controllers (work that runs on one node at a time), from when the node is ready until it stops.
/// </summary>
internal sealed class ControllersFeature(NodeState node, ControllerRegistry controllers) : NodeFeature
{
    public override IEnumerable<Finding?> Warnings =>
        Finding.Warnings(Codes.ControllerWaits, controllers.Host?.Warnings ?? []);

    /// <summary>
    /// Checks the controllers' settings. It runs after <see cref="NodeFeature.Configure"/>, in which other features add
    /// their controllers.
    /// </summary>
    public override Task BeforeDatabaseAsync(NodeContext context)
    {
        controllers.RejectUnknownSettings();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Starts reading the controllers' rows, so that the proxies of singleton actors find singletons on other nodes.
    /// </summary>
    public override Task JoinedAsync(NodeContext context, MembershipAgent membership)
    {
        if (controllers.Setups.IsEmpty || node.IsStopping)
            return Task.CompletedTask;
        controllers.Host = new ControllerHost(
            controllers.Setups,
            membership,
            node.Store,
            controllers.Times,
            context.Services.GetRequiredService<IServiceScopeFactory>(),
            node.Events,
            context.Services.GetRequiredService<ILogger<ControllerHost>>()
        );
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        node.Meters.ObserveCount(Metrics.ControllersHeld, () =>
            controllers.Host?.Rows.Count(row => row.IncarnationId == membership.Self.Id) ?? 0
        );
        controllers.Host?.BeginHosting();
    }

    public override Task StopServingAsync() =>
        controllers.Host?.LeaveAsync(isGracefulStop: node.End is null) ?? Task.CompletedTask;

    public override Task LeftAsync() => controllers.Host?.DisposeAsync().AsTask() ?? Task.CompletedTask;
}
