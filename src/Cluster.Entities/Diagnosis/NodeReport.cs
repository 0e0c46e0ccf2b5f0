using System.Collections.Immutable;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Settings;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Diagnosis;

/// <summary>Reports this node's readiness and the cluster's status. Thread-safe; no call blocks.</summary>
internal sealed class NodeReport(
    NodeState node,
    MembershipFeature membership,
    DiagnosticsFeature diagnostics,
    IControllers controllers,
    IHostApplicationLifetime? host = null
)
{
    private const string Starting = "the application's hosted services are starting";
    private const string Stopping = "the node is stopping";

    private readonly OwnClusterFeature? _ownCluster = membership as OwnClusterFeature;

    private string Name => node.Name;

    public NodeReadiness Readiness =>
        node.State switch
        {
            _ when node.End is null && Findings is [{ IsFault: true } finding, ..] => new NodeReadiness(
                false,
                finding.Text
            ),
            HostState.Serving => new NodeReadiness(
                true,
                Findings is [var warning, ..] ? $"ready, but: {warning.Text}" : "ready"
            ),
            HostState.StoreUnavailable => new NodeReadiness(
                false,
                $"the database is unavailable ({node.Membership?.StoreError})"
            ),
            _ when node.End is { } end => new NodeReadiness(false, $"this incarnation has ended: {end.Reason}"),
            _ when node.WaitsFor is { } reason => new NodeReadiness(false, $"joining: {reason}"),
            _ => new NodeReadiness(false, node.IsStopping ? Stopping : "joining: not up yet"),
        };

    public NodeReadiness Health =>
        (Readiness, host) switch
        {
            ({ IsReady: true }, { ApplicationStopping.IsCancellationRequested: true }) => new(false, Stopping),
            ({ IsReady: true }, { ApplicationStarted.IsCancellationRequested: false }) => new(false, Starting),
            var (readiness, _) => readiness,
        };

    public bool IsDraining =>
        node.Membership is { } agent
        && agent.Snapshot.Find(agent.Self.Id)?.DrainBy is not null
        && agent.Snapshot.Members.Any(row => row is { DrainBy: null, Mode: not NodeMode.BackEnd });

    private ImmutableArray<Finding> Findings => diagnostics.Findings;

    private LiveSettings Live => node.Membership?.Snapshot.Live ?? LiveSettings.First;

    private ImmutableArray<Incarnation> Incarnations => node.Membership?.Snapshot.Incarnations ?? [];

    public ClusterStatus Status()
    {
        var counts = diagnostics.Shards?.Latest();

        // The fields that are always 0 or empty below are kept so that existing readers of the status still find them.
        return new ClusterStatus(
            Name,
            OrdinalOf(node.Membership?.Self.Id),
            DescribeMode(),
            StoreLocation.Describe(node.Store),
            node.Membership?.StoreError ?? node.WaitsFor,
            View: Incarnations.Length == 0 ? 0 : Incarnations.Max(incarnation => incarnation.Ordinal),
            Members: [.. Incarnations.OrderBy(incarnation => incarnation.Ordinal).Select(ToStatusLine)],
            Shards: [.. ShardLines(counts)],
            Singletons: [.. controllers.Status],
            JoinBlockedBy: node.WaitsFor is { } blocker ? [blocker] : [],
            LastDecisions: node.Membership?.Decisions ?? [],
            LastEnd: node.End?.Reason,
            ActiveEntities: counts?.Entities ?? 0,
            Witnesses: _ownCluster?.Witnesses?.Status ?? [],
            BrokenLinks: _ownCluster?.RelayedLinks?.Status ?? [],
            Settings: new SettingsStatus(
                Live.Version,
                membership.HasSharedSettings ? Live.DifferencesTo(LiveOptions.FromConfiguration(node.Options)) : []
            ),
            PolicyFault: (_ownCluster?.Rules.Resolver as ApplicationResolver)?.FirstError
        )
        {
            Findings = Findings,
            Tasks = diagnostics.Tasks,
        };
    }

    private MemberStatusLine ToStatusLine(Incarnation incarnation) =>
        new(
            incarnation.Name,
            incarnation.Ordinal,
            StatusOf(incarnation),
            node.CanReach(incarnation),
            incarnation.Address[(incarnation.Address.LastIndexOf('@') + 1)..],
            incarnation.Url,
            incarnation.DownReason
        )
        {
            EmptyBy = incarnation.DrainBy,
        };

    private IEnumerable<ShardStatusLine> ShardLines(ShardCensus.Counts? counts) =>
        (counts?.Shards ?? [])
            .GroupBy(region => (region.Type, Owner: NodeNameAt(region.Node)))
            .Select(regions => new ShardStatusLine(
                regions.Key.Type,
                regions.Key.Owner,
                regions.Sum(region => region.Count)
            ))
            .Where(line => line.Count > 0)
            .OrderBy(line => line.Type, StringComparer.Ordinal)
            .ThenBy(line => line.Owner, StringComparer.Ordinal);

    /// <summary>
    /// Returns the status field <c>mode</c>. "frozen" means that the database is unavailable, and "fenced" that this
    /// incarnation has ended.
    /// </summary>
    private string DescribeMode() =>
        node.State switch
        {
            HostState.Serving => "serving",
            HostState.StoreUnavailable => "frozen",
            _ => node.End is null ? "joining" : "fenced",
        };

    private static string StatusOf(Incarnation incarnation) =>
        incarnation.State switch
        {
            IncarnationState.Up => "up",
            IncarnationState.Down => "down",
            _ => "joining",
        };

    /// <summary>
    /// Returns the ordinal of an incarnation, which is its position among all membership changes; 0 if it is not in the
    /// membership snapshot.
    /// </summary>
    private long OrdinalOf(long? incarnationId) =>
        Incarnations.FirstOrDefault(row => row.Id == incarnationId)?.Ordinal ?? 0;

    private string NodeNameAt(Akka.Actor.Address address) =>
        Incarnations.LastOrDefault(row => row.Address == address.ToString() && row.State != IncarnationState.Down)?.Name
        ?? address.ToString();
}
