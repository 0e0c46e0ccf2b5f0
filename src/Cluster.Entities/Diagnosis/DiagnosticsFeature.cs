using System.Collections.Immutable;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<DiagnosticsFeature>]

namespace ActorCluster.Diagnosis;

/// <summary>Periodically checks the node, its shard regions and the database for as long as the node runs.</summary>
internal sealed class DiagnosticsFeature(NodeState node, EntityHost entities) : NodeFeature, IModule
{
    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("findings", 1, FindingTable.Statements),
        new("findings", 2, FindingTable.ReplicaIdentity),
        new("findings", 3, FindingTable.CodedStatements),
        new("audit", 1, store => [AuditTable.Statement(store)]),
    ];

    private volatile NodeDiagnostics? _diagnostics;
    private volatile TaskRunner? _tasks;

    /// <summary>The node's current findings, with errors before warnings.</summary>
    public ImmutableArray<Finding> Findings => _diagnostics?.Findings ?? [];

    public ImmutableArray<BackgroundTaskStatus> Tasks => [.. _tasks?.Status ?? []];

    /// <inheritdoc cref="NodeDiagnostics.IsUnfenced" />
    public bool IsUnfenced => _diagnostics is { IsUnfenced: true };

    /// <summary>The shard counts of all regions; null until the node starts joining.</summary>
    public ShardCensus? Shards { get; private set; }

    /// <summary>The first round of checks must see all other features started.</summary>
    public static Turn Turn => Turn.Late;

    public static void AddServices(IServiceCollection services) => services.AddSingleton<NodeReport>();

    public override void Configure(NodeContext context)
    {
        _tasks = context.Tasks;

        // An unfenced database cannot stop two instances of an entity from both writing.
        entities.Setup.Journal.IsUnavailable = () => node.StoreError is not null || IsUnfenced;
    }

    public override void Joining(NodeContext context, MembershipAgent membership) =>
        Shards = new ShardCensus(context.System);

    public override Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        ImmutableArray<string> ownRegionNames =
        [
            .. context.Features.OfType<RegionFeature>().Select(region => region.Plan?.Name).OfType<string>(),
        ];
        _diagnostics = new NodeDiagnostics(
            context.System,
            membership,
            node.Store,
            ownRegionNames,
            context.Warnings,
            context.Tasks,
            node.Times,
            node.Clock,
            context.Log
        )
        {
            OnlyReports = !node.OwnsCluster,
        };
        return _diagnostics.StartAsync();
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        node.Meters.ObserveCount(Metrics.NodeFindings, () => Findings.Length);
        node.Meters.ObserveFlags(Metrics.Condition, () =>
            Findings.Select(f => (f.Code, f.Severity)).Distinct().Select(f => new[] { f.Code, f.Severity })
        );
    }
}
