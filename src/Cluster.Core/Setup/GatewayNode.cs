using System.Collections.Immutable;
using ActorCluster.Admin;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Diagnostics;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Settings;
using ActorCluster.Sharding;
using ActorCluster.Storage;

namespace ActorCluster.Hosting;

/// <summary>The node as its gateway and its operators see it.</summary>
internal sealed class GatewayNode(
    NodeState node, ClusterOptions options, MembershipFeature membership, DiagnosticsFeature diagnostics, AdminFeature admin, IControllers controllers)
    : IGatewayNode
{
    private readonly OwnClusterFeature? _own = membership as OwnClusterFeature;

    public string Name => options.Node.Name;

    public ImmutableArray<string> HostOrder { get; } = options.HostList;

    public ImmutableArray<string> Origins { get; } = options.OriginList;

    public ImmutableArray<string> PageUrls =>
        [.. Lives.Select(l => l.Url.Length > 0 ? l.Url : l.ListenUrl()).Where(url => url.Length > 0).Distinct(StringComparer.Ordinal)];

    public ImmutableArray<string> Secrets => admin.Secrets;

    public int ConnectionsMax => options.Limits.Connections;

    public int UserMessages => options.Limits.UserMessages;

    public int RoomMessages => options.Limits.RoomMessages;

    public NodeReadiness Readiness => node.State switch
    {
        _ when node.End is null && Findings is [{ IsFault: true } fault, ..] => new NodeReadiness(false, fault.Text),
        HostState.Serving => new NodeReadiness(true, Findings is [var warning, ..] ? $"ready, but: {warning.Text}" : "ready"),
        HostState.StoreAway => new NodeReadiness(false, $"the database is unavailable ({node.Life?.StoreFault})"),
        _ when node.End is { } end => new NodeReadiness(false, $"this incarnation has ended: {end.Reason}"),
        _ when node.WaitsFor is { } reason => new NodeReadiness(false, $"joining: {reason}"),
        _ => new NodeReadiness(false, node.IsStopping ? "the node is stopping" : "joining: not up yet"),
    };

    public Affinity Affinity => Live.Options.Affinity;

    public bool IsBackEnd => Live.Options.Modes.GetValueOrDefault(Name) == NodeMode.BackEnd;

    public bool IsDraining => node.Life is { } life && life.Roster.Find(life.Self.Id)?.EmptyBy is not null
        && life.Roster.In.Any(l => l is { EmptyBy: null, Mode: not NodeMode.BackEnd });

    public bool IsStranded => node.Life?.IsStranded == true;

    private ImmutableArray<Finding> Findings => diagnostics.Findings;

    private LiveSettings Live => node.Life?.Roster.Live ?? LiveSettings.First;

    private ImmutableArray<Life> Lives => node.Life?.Roster.Lives ?? [];

    public ClusterStatus Status()
    {
        var counts = diagnostics.Shards?.Latest();
        return new ClusterStatus(
            Name, PlaceOf(node.Life?.Self.Id), Mode(), StoreLocation.Describe(node.Store), node.Life?.StoreFault ?? node.WaitsFor,
            View: Lives.Length == 0 ? 0 : Lives.Max(life => life.Place),
            Members: [.. Lives.OrderBy(life => life.Place).Select(LineOf)],
            Shards: [.. ShardLines(counts)],
            Singletons: [.. controllers.Status],
            JoinBlockedBy: node.WaitsFor is { } waits ? [waits] : [],
            LastDecisions: node.Life?.Decisions ?? [],
            LastEnd: node.End?.Reason,
            ActiveEntities: counts?.Entities ?? 0,
            UncommittedRows: 0,
            Witnesses: _own?.Witnesses?.Status ?? [],
            BrokenLinks: _own?.Detours?.Status ?? [],
            Settings: new SettingsStatus(Live.Version, membership.HasSharedSettings ? Live.DifferencesTo(LiveOptions.Of(node.Options)) : []),
            FailingTimers: 0, LacksAssentOf: [], PoolDelaySeconds: 0,
            PolicyFault: (_own?.Rules.Resolver as OwnResolver)?.Fault)
        {
            Findings = Findings,
        };
    }

    private MemberStatusLine LineOf(Life life) =>
        new(life.Name, life.Place, StatusOf(life), node.Hears(life), life.Address[(life.Address.LastIndexOf('@') + 1)..], life.Url, life.Why, Sick: false)
        {
            EmptyBy = life.EmptyBy,
        };

    private IEnumerable<ShardStatusLine> ShardLines(ShardCensus.Counts? counts) => (counts?.Shards ?? [])
        .GroupBy(region => (region.Type, Owner: NameAt(region.Node)))
        .Select(regions => new ShardStatusLine(regions.Key.Type, regions.Key.Owner, regions.Sum(region => region.Count)))
        .Where(line => line.Count > 0)
        .OrderBy(line => line.Type, StringComparer.Ordinal)
        .ThenBy(line => line.Owner, StringComparer.Ordinal);

    private string Mode() => node.State switch
    {
        HostState.Serving => "serving",
        HostState.StoreAway => "frozen",
        _ => node.End is null ? "joining" : "fenced",
    };

    private static string StatusOf(Life life) => life.State switch
    {
        LifeState.In => "up",
        LifeState.Out => "down",
        _ => "joining",
    };

    private long PlaceOf(long? life) => Lives.FirstOrDefault(l => l.Id == life)?.Place ?? 0;

    private string NameAt(Akka.Actor.Address address) =>
        Lives.LastOrDefault(l => l.Address == address.ToString() && l.State != LifeState.Out)?.Name ?? address.ToString();
}
