using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;

[assembly: Module<EntityHostFeature>]

namespace ActorCluster.Entities;

/// <summary>Runs the node's <see cref="EntityHost"/>, which all sharded, persistent entities share.</summary>
internal sealed class EntityHostFeature(NodeState node, ClusterOptions options) : NodeFeature, IModule
{
    public static IReadOnlyList<WireType> WireTypes => [.. JsonWire.Types, .. new LinkWire(new LinkContents()).Types];

    [Shared]
    public EntityHost Host { get; } =
        new(
            node,
            new CallLimits { AskTimeout = options.Limits.AskTimeout, PassivateAfter = options.Limits.PassivateAfter },
            new EntityJournal(node.Store),
            node.Clock,
            node.Meters
        );

    public override void Joining(NodeContext context, MembershipAgent membership) =>
        membership.StoreLostCommits += Host.ReportLostCommits;

    public override Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        Host.Start(context.System);
        return Task.CompletedTask;
    }

    public override Task StoppedAsync() => Host.DisposeAsync().AsTask();
}
