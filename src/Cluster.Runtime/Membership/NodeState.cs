using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Settings;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>
/// The state that the services of one node incarnation share: its database, its membership and the progress of its
/// start. Thread-safe.
/// </summary>
internal sealed class NodeState : INodeView
{
    /// <summary>
    /// The entry in <see cref="Capabilities"/> that marks a node with rooms or presence, which can therefore
    /// deserialize the messages of those features. It matters only in a cluster that the application runs, where some
    /// nodes may lack these features.
    /// </summary>
    public const string Participant = "actorcluster:node";

    /// <summary>The entry that marks a node without the package ActorCluster.Core, which is no participant.</summary>
    public const string WithoutCore = "actorcluster:without-core";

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
        Store = StoreLocation.Resolve(options.Store) with { BeforeAccess = options.Store.BeforeAccess };
        Times = NodeTimes.FromOptions(options.Downing, Store.IsPostgres) with
        {
            StoreOutageMax = options.Node.FrozenMax,
        };
        AdminConnection = new StoreConnection(Store);
        Events = new EventWriter(Store, AdminConnection);
    }

    public RuntimeOptions Options { get; }

    public string Name => Options.Node.Name;

    /// <summary>
    /// True if ActorCluster runs the cluster (<c>WithClusterNode</c>). False if the application runs it; this node then
    /// downs no member.
    /// </summary>
    public bool OwnsCluster { get; }

    public StoreAddress Store { get; }

    /// <summary>
    /// A connection for operators' queries and for the event log, so that no other work waits behind them.
    /// </summary>
    public StoreConnection AdminConnection { get; }

    public EventWriter Events { get; }

    public Meters Meters { get; } = new();

    /// <inheritdoc cref="Hosting.NodeOptions.Clock" />
    public TimeProvider Clock => Options.Node.Clock;

    /// <summary>The node's timeouts. They can be changed until the actor system starts.</summary>
    public NodeTimes Times { get; set; }

    /// <summary>
    /// The node's capabilities: strings that it writes into its row of the membership table, to tell other nodes what
    /// it runs. Entries can be added until the actor system starts.
    /// </summary>
    public HashSet<string> Capabilities { get; } = [ReleaseLevel.Entry];

    /// <summary>The node's actor system; null before it runs.</summary>
    public ActorSystem? System { get; set; }

    /// <summary>Shows whether the database was copied or moved; null before the database is prepared.</summary>
    public StoreOrigin? Origin { get; set; }

    /// <summary>The agent that runs this node's incarnation; null until the node begins to join.</summary>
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

    /// <summary>What the start waits for; null if it does not wait.</summary>
    public string? WaitsFor
    {
        get => _waitsFor ?? _membership?.WaitsFor;
        set => _waitsFor = value;
    }

    /// <summary>Whether the readiness probe has passed.</summary>
    public bool IsReady
    {
        get => _isReady;
        set => _isReady = value;
    }

    /// <summary>Whether the node was asked to stop, or its incarnation has ended.</summary>
    public bool IsStopping
    {
        get => _isStopping;
        set => _isStopping = value;
    }

    public MembershipSnapshot Snapshot => _membership?.Snapshot ?? MembershipSnapshot.Empty;

    public HostState State
    {
        get
        {
            if (_end is not null || _isStopping || !_isReady || _membership is not { } membership)
                return HostState.NotServing;
            return membership.StoreError is null ? HostState.Serving : HostState.StoreUnavailable;
        }
    }

    public string? StoreError => _membership?.StoreError;

    public string? NotStarted =>
        System is null
            ? "The node has not started: it starts with the host, not with Build(). "
                + "Make this call in a hosted service that is added after AddAkka."
            : null;

    public ImmutableArray<ChatNode> Nodes
    {
        get
        {
            if (System is not { } system || _membership is null)
                return [];
            var rows = Participants.ToList();
            var upMembers = Cluster.Get(system).State.Members.Where(m => m.Status == MemberStatus.Up);
            return
            [
                .. from member in upMembers.Order(Member.AgeOrdering)
                let row = rows.Find(incarnation => incarnation.Is(member.UniqueAddress))
                where row is not null
                select new ChatNode(row.Name, row.Mode == NodeMode.BackEnd ? "" : row.Url, row.Description)
                {
                    ListenUrl = row.Mode == NodeMode.BackEnd ? "" : row.ListenUrl(),
                },
            ];
        }
    }

    /// <summary>The members that may have clients, including those that were still joining at the last snapshot.</summary>
    public IEnumerable<Incarnation> NoticeRecipients =>
        Participants.Where(row =>
            row.State == IncarnationState.Up
            || (
                row.State != IncarnationState.Down
                && System is { } system
                && Cluster.Get(system).State.Members.Any(member => row.Is(member.UniqueAddress))
            )
        );

    private IEnumerable<Incarnation> Participants => Snapshot.Incarnations.Where(IsParticipant);

    /// <summary>Whether a row is that of a node that can read the messages of rooms and presence.</summary>
    public bool IsParticipant(Incarnation incarnation) =>
        (OwnsCluster || incarnation.Has(Participant)) && !incarnation.Has(WithoutCore);

    /// <inheritdoc cref="IsParticipant(Incarnation)" />
    public bool IsParticipant(Member member) =>
        Snapshot.Incarnations.FirstOrDefault(row => row.Is(member.UniqueAddress)) is { } known
            ? IsParticipant(known)
            : OwnsCluster;

    /// <summary>The name of a member that is too old to run beside this node; null for none.</summary>
    public string? TooOldMember =>
        Participants.FirstOrDefault(row => row.State == IncarnationState.Up && ReleaseLevel.IsTooOld(row.Roles))?.Name;

    /// <summary>
    /// Returns the address of an incarnation's actor system; null if it is no longer a member, or not known yet.
    /// </summary>
    public string? AddressOf(long incarnationId) =>
        Snapshot.Find(incarnationId) is { State: IncarnationState.Up } known ? known.Address : null;

    /// <summary>Whether a member is reachable according to this node's failure detector.</summary>
    public bool CanReach(Incarnation incarnation) =>
        incarnation.State == IncarnationState.Up
        && _membership is { } membership
        && membership.IsReachable(incarnation);

    /// <summary>Creates the row with which this node registers in the membership table.</summary>
    public Incarnation NewRow(Cluster cluster) =>
        Incarnation
            .Create(cluster, Name)
            .With(Options, [.. Capabilities, .. LiveSettings.EntriesFor(LiveOptions.FromConfiguration(Options))]);
}
