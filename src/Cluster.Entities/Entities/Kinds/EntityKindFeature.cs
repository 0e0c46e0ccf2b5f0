using ActorCluster.Background;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Entities;

/// <summary>The shard region, the timers and the keys of one of the application's kinds of entity.</summary>
internal sealed partial class EntityKindFeature : RegionFeature
{
    /// <summary>The number of shards. It must be the same on all nodes, for the whole lifetime of a cluster.</summary>
    private const int Shards = 64;

    private static readonly HashCodeMessageExtractor s_extractor = HashCodeMessageExtractor.Create(Shards, message =>
        (message as IEntityMessage)?.Key
    );

    private static readonly TimeSpan s_checkKeysEvery = TimeSpan.FromSeconds(1);

    private readonly EntityHost _host;
    private readonly EntityRegion _region;
    private readonly TurnRows _rows;
    private readonly KindHosts _hosts;
    private volatile KeyRebuild? _rebuild;
    private volatile TimerPoller? _poller;

    /// <param name="node">The node's state.</param>
    /// <param name="host">The node's services for entities.</param>
    /// <param name="rows">Derives the rows that are committed with events.</param>
    /// <param name="kind">The kind of entity.</param>
    /// <param name="role">The role of the members that host the kind; null for <see cref="OwnRole"/>.</param>
    public EntityKindFeature(NodeState node, EntityHost host, TurnRows rows, EntityKind kind, string? role)
        : base(node, $"entity-{kind.Name}")
    {
        Kind = kind;
        OwnRole = role is null ? KindHosts.OwnRoleOf(kind.Name) : null;
        _host = host;
        _rows = rows;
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
        Index = new KeyIndex(node, host, kind, Plan!.Role!);
        _hosts = new KindHosts(kind.Name, Plan.Role!);
        if (kind.HasKeys)
            node.Capabilities.Add(Index.Capability);
    }

    public EntityKind Kind { get; }

    public KeyIndex Index { get; }

    /// <summary>
    /// The role that the nodes with this kind give themselves; null if the application has named one. Without a role,
    /// Akka.NET would expect the shard coordinator on the oldest member, which may lack the kind during a rolling
    /// update.
    /// </summary>
    public string? OwnRole { get; }

    public override IEnumerable<Finding?> Warnings =>
        [
            .. base.Warnings,
            .. Finding.Warnings(
                Codes.EntityData,
                [.. Kind.Changes.Warnings, Kind.IgnoredRule, Kind.InitialWarning],
                Kind.Name
            ),
            Finding.Warning(Codes.NoHost, _hosts.FindMissing(Node.Snapshot.Members), Kind.Name),
            Finding.Warning(Codes.EntityKeys, _rebuild?.Warning, Kind.Name),
            Finding.Warning(Codes.TimerFails, _poller?.Warning, Kind.Name),
        ];

    public override void Configure(NodeContext context)
    {
        base.Configure(context);
        Kind.Changes.Log = context.Log;
        if (Kind.HasOwners)
            TakesPartInErasure(context.Log, Kind.Name);
        if (IsHost(context))
            Node.Capabilities.Add(_hosts.Capability);
        if (OwnRole is not null && !Cluster.Get(context.System).SelfRoles.Contains(OwnRole))
            throw new ClusterStartException(
                $"WithEntities: a later call has replaced akka.cluster.roles. Add '{Kind.Name}' after that call."
            );
    }

    public override IPreparationStep? SchemaStep(NodeContext context) => IsHost(context) ? Index : null;

    public override Task JoinedAsync(NodeContext context, MembershipAgent membership)
    {
        var running = Cluster.Get(context.System).State.Members;
        var members = Node.Snapshot.Members.Where(row => running.Any(member => row.Is(member.UniqueAddress)));
        return IsHost(context) && _hosts.FindConflict(members) is { } conflict
            ? throw new ClusterStartException(conflict)
            : Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        var cluster = Cluster.Get(context.System);
        var poller = _poller = new(Kind.Name, _host, _rows.Timers, JournalStore.Of(context.System), context.Log);
        context.Run(
            new(
                $"{TaskNames.TimersPrefix}{Kind.Name}",
                "The timers of entities do not fire",
                TimerPoller.PollEvery,
                _ => poller.StepAsync()
            )
            {
                ShouldRunHere = () => PollsHere(cluster),
                IsPaused = () => _host.Setup.Journal.IsUnavailable(),
            }
        );
        if (!Kind.HasKeys || !IsHost(context))
            return;
        var rebuild = _rebuild = new KeyRebuild(Kind, Index, JournalStore.Of(context.System), context.Log);
        context.Run(
            new($"{TaskNames.KeysPrefix}{Kind.Name}", "The keys of entities are not rebuilt", s_checkKeysEvery, stop =>
                rebuild.StepAsync(PollsHere(cluster), stop)
            )
            {
                FirstAfter = TimeSpan.Zero,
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
    /// Returns whether this node polls the timers. Normally the Akka.Cluster leader of the kind's role does. If
    /// that leader is draining or is a front end, another member with the role is chosen.
    /// </summary>
    private bool PollsHere(Cluster cluster)
    {
        var leader = cluster.State.RoleLeader(Plan!.Role);
        if (Node.Snapshot.Members.All(member => member.FreeBy is null))
            return leader == cluster.SelfAddress;
        var hosts = Node.Snapshot.Members.Where(member => member.Has(Plan.Role!) && Node.CanReach(member));
        return Node.IsSelf(
            TaskPlacement.Choose(hosts.OrderByDescending(member => member.Address == leader?.ToString()))
        );
    }

    private bool IsHost(NodeContext context) => Cluster.Get(context.System).SelfRoles.Contains(Plan!.Role);

    private Props PropsOf(string key) =>
        EntitySetup.PropsOf(() => new JsonEntityActor(key, Kind, _host.Setup, Kind.NewMemory(key), _rows));

    [LoggerMessage(
        2375,
        LogLevel.Information,
        "Erasing a user deletes their entities of the kind {Kind}, because its rules have OwnerOf. "
            + "If that method is only a helper, rename it."
    )]
    private static partial void TakesPartInErasure(ILogger log, string kind);
}
