using ActorCluster.Diagnosis;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Sharding;

/// <summary>A feature with a shard region. The region starts only if the application has enabled it.</summary>
internal abstract class RegionFeature(NodeState node, string typeName) : NodeFeature
{
    private static readonly TimeSpan s_restartDelay = TimeSpan.FromMilliseconds(500);

    /// <summary>Raised after the region was restarted, when <see cref="Region"/> is a new actor.</summary>
    public event Action? RegionRestarted;

    /// <summary>The region's name and role; null while the feature is not enabled.</summary>
    public RegionPlan? Plan { get; private set; }

    /// <summary>The region or its proxy; null before it has started, and if the feature is not enabled.</summary>
    public IActorRef? Region { get; private set; }

    /// <summary>A warning if the feature is enabled and no member has its role; otherwise null.</summary>
    public string? NoHostsWarning => Node.System is { } system ? Plan?.NoHostsWarning(system) : null;

    public override IEnumerable<Finding?> Warnings => [Finding.Warning(Codes.NoHost, NoHostsWarning, Plan?.Name ?? "")];

    protected NodeState Node { get; } = node;

    /// <summary>Enables the feature, so that its region starts with the node.</summary>
    /// <param name="role">Only members with this role host entities; null for all.</param>
    public void Enable(string? role)
    {
        Plan = new RegionPlan(typeName, role, IsInExistingCluster: !Node.OwnsCluster);
        if (!Node.OwnsCluster)
            Node.Capabilities.Add(NodeState.Participant);
    }

    public override void Configure(NodeContext context)
    {
        if (Plan is not null)
            ShardRegions.ExpectUnused(context.System, Plan);
    }

    public sealed override async Task StartRegionsAsync(NodeContext context)
    {
        if (Plan is not { } plan)
            return;
        Region = await StartAsync(context, plan).ConfigureAwait(false);
        context.WhileServing.Start(stop => SuperviseAsync(context, plan, stop), context.Log);
    }

    protected abstract Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan);

    /// <summary>
    /// Restarts the region when it stops. Akka.NET stops a node's region when the node hands over the coordinator, even
    /// if it stays a member (akka.net issue 8583).
    /// </summary>
    private async Task SuperviseAsync(NodeContext context, RegionPlan plan, CancellationToken stop)
    {
        while (true)
        {
            await Region!.WatchAsync(stop).ConfigureAwait(false);
            await Task.Delay(s_restartDelay, stop).ConfigureAwait(false);
            if (Cluster.Get(context.System).SelfMember.Status != MemberStatus.Up)
                return;
            Region = await StartAsync(context, plan).WaitAsync(stop).ConfigureAwait(false);
            RegionRestarted?.Invoke();
        }
    }
}
