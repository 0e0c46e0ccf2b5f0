using ActorCluster.Background;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorCluster.Entities;

/// <summary>The shard region and the timers of one of the application's kinds of entity.</summary>
internal sealed class EntityKindFeature : RegionFeature
{
    /// <summary>The number of shards. It must be the same on all nodes, for the whole lifetime of a cluster.</summary>
    private const int Shards = 64;

    private static readonly HashCodeMessageExtractor s_extractor = HashCodeMessageExtractor.Create(Shards, message =>
        (message as IEntityMessage)?.Key
    );

    private readonly EntityHost _host;
    private readonly EntityRegion _region;
    private readonly TimerTable _timers;

    /// <param name="node">The node's state.</param>
    /// <param name="host">The node's services for entities.</param>
    /// <param name="kind">The kind of entity.</param>
    /// <param name="role">The role of the members that host the kind; null for <see cref="OwnRole"/>.</param>
    public EntityKindFeature(NodeState node, EntityHost host, EntityKind kind, string? role)
        : base(node, $"entity-{kind.Name}")
    {
        Kind = kind;
        OwnRole = role is null ? $"{RegionPlan.Prefix}entity-{kind.Name}" : null;
        _host = host;
        _timers = new TimerTable(node.Store);
        _region = host.Regions.Add(
            kind.Has,
            new EntityRegion("WithEntities")
            {
                ShardOf = static key => s_extractor.ShardId(key, null),
                Describe = EntityKind.Describe,
                NoHostsWarning = () => NoHostsWarning,
            }
        );
        Enable(role ?? OwnRole);
    }

    public EntityKind Kind { get; }

    /// <summary>
    /// The role that the nodes with this kind give themselves; null if the application has named one. Without a role,
    /// Akka.NET would expect the shard coordinator on the oldest member, which may lack the kind during a rolling
    /// update.
    /// </summary>
    public string? OwnRole { get; }

    public override IReadOnlyList<WireType> WireTypes => [];

    public override void Configure(NodeContext context)
    {
        base.Configure(context);
        if (OwnRole is not null && !Cluster.Get(context.System).SelfRoles.Contains(OwnRole))
            throw new ClusterStartException(
                $"WithEntities: a later call has replaced akka.cluster.roles. Add '{Kind.Name}' after that call."
            );
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        var cluster = Cluster.Get(context.System);
        var poller = new TimerPoller(Kind.Name, _host, _timers, JournalStore.Of(context.System), context.Log);
        context.Run(
            new($"timers-{Kind.Name}", "The timers of entities do not fire", TimerPoller.PollEvery, _ =>
                poller.StepAsync()
            )
            {
                ShouldRunHere = () => PollsHere(cluster),
                IsPaused = () => _host.Setup.Journal.IsUnavailable(),
            }
        );
    }

    protected override async Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan)
    {
        var region = await ShardRegions
            .StartAsync(
                context.System,
                plan,
                PropsOf,
                s_extractor,
                _host.Limits.PassivateAfter,
                StopEntity.Instance,
                ShardRegions.NewPlacement(Node)
            )
            .ConfigureAwait(false);
        _region.Connect(region);
        return region;
    }

    /// <summary>
    /// Returns whether this node polls the timers. Normally the Akka.Cluster leader of the kind's role does, which is
    /// also the rule that nodes of release 0.3.0 follow. If that leader is draining or is a front end, another member
    /// with the role is chosen.
    /// </summary>
    private bool PollsHere(Cluster cluster)
    {
        var leader = cluster.State.RoleLeader(Plan!.Role);
        if (Node.Snapshot.Members.All(member => member.FreeBy is null))
            return leader == cluster.SelfAddress;
        var hosts = Node.Snapshot.Members.Where(member => member.Has(Plan.Role!) && Node.CanReach(member));
        return Node.IsSelf(
            TaskPlacement.ChooseAmong(Node, hosts.OrderByDescending(member => member.Address == leader?.ToString()))
        );
    }

    private Props PropsOf(string key) =>
        EntitySetup.PropsOf(() => new JsonEntityActor(key, Kind.Name, _host.Setup, Kind.NewMemory(key), _timers));
}
