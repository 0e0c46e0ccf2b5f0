using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Sharding;

/// <summary>A feature with a shard region. The region starts only if the application has enabled it.</summary>
internal abstract class RegionFeature(NodeState node, string typeName) : NodeFeature
{
    /// <summary>Null while the feature is not enabled.</summary>
    public RegionPlan? Plan { get; private set; }

    /// <summary>The region or its proxy; null before it has started, and if the feature is not enabled.</summary>
    public IActorRef? Region { get; private set; }

    /// <summary>What it sends and stores. The serializer knows them in any case, since other nodes may have the feature.</summary>
    public abstract IReadOnlyList<WireType> WireTypes { get; }

    /// <summary>Says so if the feature is enabled and no member has its role; else null.</summary>
    public string? WithoutHosts => Node.System is { } system ? Plan?.WithoutHosts(system) : null;

    public override IEnumerable<string?> Warnings => [WithoutHosts];

    protected NodeState Node { get; } = node;

    /// <param name="role">Only members with this role host entities; null for all.</param>
    public void Enable(string? role)
    {
        Plan = new RegionPlan(typeName, role, IsBesideOthers: !Node.OwnsCluster);
        if (!Node.OwnsCluster) Node.Capabilities.Add(NodeState.Participant);
    }

    public override void Configure(NodeContext context)
    {
        if (Plan is not null) ShardRegions.ExpectUnused(context.System, Plan);
    }

    public sealed override async Task StartRegionsAsync(NodeContext context)
    {
        if (Plan is not null) Region = await StartAsync(context, Plan).ConfigureAwait(false);
    }

    protected abstract Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan);
}
