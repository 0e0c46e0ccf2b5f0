using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Settings;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>What the services of one node incarnation share: its database, its membership and how far its start has come. Thread-safe.</summary>
internal sealed class NodeState : INodeView
{
    /// <summary>In the application's own cluster, this capability marks the nodes with rooms or presence, which can read their messages.</summary>
    public const string Participant = "actorcluster:node";

    private volatile MembershipAgent? _membership;
    private volatile NodeEnd? _end;
    private volatile string? _waitsFor;
    private volatile bool _isReady;
    private volatile bool _isStopping;

    /// <param name="options">Validated options.</param>
    /// <param name="ownsCluster">The value of <see cref="OwnsCluster"/>.</param>
    public NodeState(RuntimeOptions options, bool ownsCluster)
    {
        Options = options;
        OwnsCluster = ownsCluster;
        Store = StoreLocation.Of(options.Store) with { Reach = options.Store.Reach };
        Times = NodeTimes.Of(options.Downing, Store.IsPostgres) with { StoreOutageMax = options.Node.FrozenMax };
        AdminLine = new StoreLine(Store);
        Events = new EventWriter(Store, AdminLine);
    }

    public RuntimeOptions Options { get; }

    public string Name => Options.Node.Name;

    /// <summary>True with <c>WithClusterNode</c>. False where the application runs the cluster: this node then downs nobody.</summary>
    public bool OwnsCluster { get; }

    public StoreAddress Store { get; }

    /// <summary>A connection for what operators ask and are told, so that no other work waits behind it.</summary>
    public StoreLine AdminLine { get; }

    public EventWriter Events { get; }

    public Meters Meters { get; } = new();

    /// <inheritdoc cref="Hosting.NodeOptions.Clock" />
    public TimeProvider Clock => Options.Node.Clock;

    /// <summary>Can be changed until the actor system starts.</summary>
    public NodeTimes Times { get; set; }

    /// <summary>What this node announces in the membership table. Can be added to until the actor system starts.</summary>
    public HashSet<string> Capabilities { get; } = [];

    /// <summary>Null before the actor system runs.</summary>
    public ActorSystem? System { get; set; }

    /// <summary>Null before the database is prepared.</summary>
    public StoreOrigin? Origin { get; set; }

    /// <summary>Null until the node begins to join.</summary>
    public MembershipAgent? Membership
    {
        get => _membership;
        set => _membership = value;
    }

    /// <summary>How this incarnation ended by itself; null while it has not.</summary>
    public NodeEnd? End
    {
        get => _end;
        set => _end = value;
    }

    /// <summary>What the start waits for; null for nothing.</summary>
    public string? WaitsFor
    {
        get => _waitsFor ?? _membership?.WaitsFor;
        set => _waitsFor = value;
    }

    /// <summary>The readiness probe has passed.</summary>
    public bool IsReady
    {
        get => _isReady;
        set => _isReady = value;
    }

    /// <summary>The node was told to stop, or its incarnation has ended.</summary>
    public bool IsStopping
    {
        get => _isStopping;
        set => _isStopping = value;
    }

    public MembershipSnapshot Snapshot => _membership?.Snapshot ?? MembershipSnapshot.Empty;

    public HostState State =>
        _end is not null || _isStopping || !_isReady || _membership is not { } membership ? HostState.NotServing
        : membership.StoreFault is null ? HostState.Serving
        : HostState.StoreUnavailable;

    public string? StoreFault => _membership?.StoreFault;

    public string? NotStarted =>
        System is null
            ? "The node has not started: it starts with the host, not with Build(). Make this call in a hosted service that is added after AddAkka."
            : null;

    public ImmutableArray<ChatNode> Nodes
    {
        get
        {
            if (System is null || _membership is null)
                return [];
            var rows = Participants.ToList();
            return
            [
                .. from member in Cluster
                    .Get(System)
                    .State.Members.Where(m => m.Status == MemberStatus.Up)
                    .Order(Member.AgeOrdering)
                let row = rows.Find(incarnation => incarnation.Is(member.UniqueAddress))
                where row is not null
                select new ChatNode(row.Name, row.Mode == NodeMode.BackEnd ? "" : row.Url, row.Description)
                {
                    ListenUrl = row.Mode == NodeMode.BackEnd ? "" : row.ListenUrl(),
                },
            ];
        }
    }

    private IEnumerable<Incarnation> Participants => Snapshot.Incarnations.Where(IsParticipant);

    /// <summary>Whether a row is that of a node that can read the messages of rooms and presence.</summary>
    public bool IsParticipant(Incarnation incarnation) => OwnsCluster || incarnation.Has(Participant);

    /// <inheritdoc cref="IsParticipant(Incarnation)" />
    public bool IsParticipant(Member member) =>
        OwnsCluster || Participants.Any(incarnation => incarnation.Is(member.UniqueAddress));

    public string? MemberWithout(string capability) =>
        Participants
            .FirstOrDefault(incarnation => incarnation.State != IncarnationState.Down && !incarnation.Has(capability))
            ?.Name;

    /// <summary>The address of an incarnation's actor system; null if it is no member any more, or not known yet.</summary>
    public string? AddressOf(long incarnationId) =>
        Snapshot.Find(incarnationId) is { State: IncarnationState.Up } known ? known.Address : null;

    /// <summary>Whether a member is reachable according to this node's failure detector.</summary>
    public bool CanReach(Incarnation incarnation) =>
        incarnation.State == IncarnationState.Up && _membership is { } own && own.IsReachable(incarnation);

    /// <summary>The row with which this node registers.</summary>
    public Incarnation NewRow(Cluster cluster) => Incarnation.Of(cluster, Name).With(Options, Capabilities);
}
