using System.Collections.Immutable;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Settings;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>The node as its gateway and its operators see it.</summary>
internal sealed class GatewayNode(ClusterNode node, IControllers controllers) : IGatewayNode
{
    private readonly ClusterOptions _options = node.Options;

    public string Name => _options.Node.Name;

    public ImmutableArray<string> HostOrder { get; } = node.Options.HostList;

    public ImmutableArray<string> Origins { get; } = node.Options.OriginList;

    public ImmutableArray<string> PageUrls => [.. Lives.Select(l => l.Url).Where(url => url.Length > 0).Distinct(StringComparer.Ordinal)];

    public ImmutableArray<string> Secrets { get; } = node.Options.Secrets;

    public int ConnectionsMax => _options.Limits.Connections;

    public int UserMessages => _options.Limits.UserMessages;

    public int RoomMessages => _options.Limits.RoomMessages;

    public NodeReadiness Readiness => node.State switch
    {
        _ when node.End is null && Findings is [{ IsFault: true } fault, ..] => new NodeReadiness(false, fault.Text),
        HostState.Serving => new NodeReadiness(true, Findings is [var warning, ..] ? $"ready, but: {warning.Text}" : "ready"),
        HostState.StoreAway => new NodeReadiness(false, $"the store is out of reach ({node.Life?.StoreFault})"),
        _ when node.End is { } end => new NodeReadiness(false, $"this life has ended: {end.Reason}"),
        _ when node.WaitsFor is { } reason => new NodeReadiness(false, $"joining: {reason}"),
        _ => new NodeReadiness(false, node.IsStopping ? "the node is stopping" : "joining: not up yet"),
    };

    public Affinity Affinity => Live.Options.Affinity;

    public bool IsBackEnd => Live.Options.Modes.GetValueOrDefault(Name) == NodeMode.BackEnd;

    public bool IsDraining => node.Life is { } life && life.Roster.Find(life.Self.Id)?.EmptyBy is not null
        && life.Roster.In.Any(l => l is { EmptyBy: null, Mode: not NodeMode.BackEnd });

    public bool IsStranded => node.Life?.IsStranded == true;

    private ImmutableArray<Finding> Findings => node.NodeDiagnostics?.Findings ?? [];

    private LiveSettings Live => node.Life?.Roster.Live ?? LiveSettings.First;

    private ImmutableArray<Life> Lives => node.Life?.Roster.Lives ?? [];

    public ClusterStatus Status()
    {
        var counts = node.Shards?.Latest();
        return new ClusterStatus(
            Name, PlaceOf(node.Life?.Self.Id), Mode(), StoreLocation.Describe(node.Store), node.Life?.StoreFault ?? node.WaitsFor, Lives.Length == 0 ? 0 : Lives.Max(l => l.Place),
            [.. Lives.OrderBy(l => l.Place).Select(l => new MemberStatusLine(l.Name, l.Place, StatusOf(l), node.Hears(l), l.Address[(l.Address.LastIndexOf('@') + 1)..], l.Url, l.Why, Sick: false) { EmptyBy = l.EmptyBy })],
            [.. (counts?.Shards ?? []).GroupBy(s => (s.Type, Owner: NameAt(s.Node))).Select(g => new ShardStatusLine(g.Key.Type, g.Key.Owner, g.Sum(s => s.Count))).Where(s => s.Count > 0).OrderBy(s => s.Type, StringComparer.Ordinal).ThenBy(s => s.Owner, StringComparer.Ordinal)],
            [.. controllers.Status], node.WaitsFor is { } waits ? [waits] : [], node.Life?.Decisions ?? [], node.End?.Reason, counts?.Entities ?? 0, 0,
            node.Witnesses?.Status ?? [], node.Duties.Detours?.Status ?? [],
            new SettingsStatus(Live.Version, node.Duties.Intake.IsCompleted ? Live.DifferencesTo(LiveOptions.Of(_options)) : []), 0, [], 0, (node.Rules.Resolver as OwnResolver)?.Fault)
        {
            Findings = Findings,
        };
    }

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

    private string NameAt(Akka.Actor.Address address) => Lives.LastOrDefault(l => l.Address == address.ToString() && l.State != LifeState.Out)?.Name ?? address.ToString();
}
