using System.Collections.Immutable;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorCluster.Backups;
using ActorCluster.Chat;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Controllers;
using ActorCluster.Diagnostics;
using ActorCluster.Downing;
using ActorCluster.Import;
using ActorCluster.Legacy;
using ActorCluster.Links;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Settings;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.DependencyInjection;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>The node of a host, from its options to its end. A host has one life; whoever is to begin anew builds another host (<see cref="ClusterHost"/>).</summary>
internal sealed class ClusterNode : INodeView
{
    private static readonly TimeSpan TriedOutWithin = TimeSpan.FromSeconds(30);
    private static readonly ConditionalWeakTable<AkkaConfigurationBuilder, ClusterNode> s_nodes = [];

    private readonly ImmutableArray<string> _ignored;
    private readonly Lazy<Task> _stopped;
    private ImmutableArray<IChatFront> _fronts = [];
    private volatile NodeLife? _life;
    private volatile NodeEnd? _end;
    private volatile string? _waitsFor;
    private ActorSystem? _system;
    private Cluster? _cluster;
    private volatile bool _isTriedOut;
    private int _stopping;

    public ClusterNode(ClusterOptions options, ImmutableArray<string> ignored)
    {
        (Options, _ignored, Store) = (options, ignored, StoreLocation.Of(options.Store) with { Reach = options.Store.Reach });
        Secret = ClusterSecret.Of(options.Secrets);
        Ways = new LinkWays(Secret, () => _life is { Joined.IsCompleted: true } life ? life.Roster.Lives : [], address => _life?.Suspect(address));
        Times = NodeTimes.Of(options.Downing, Store.IsPostgres) with { StoreMissedMax = options.Node.FrozenMax };
        Duties = new NodeDuties(this);
        Regions = new NodeRegions(this);
        ControllerTimes = Store.IsPostgres ? ControllerTimes.Postgres : ControllerTimes.Default;
        ControllerTimes = ControllerTimes with { SwitchWithin = ControllerTimes.SwitchWithin + options.Hooks.ControllerStopsWithin };
        _stopped = new Lazy<Task>(() => Task.WhenAll(
        [
            .. _fronts.Select(front => front.StopAsync(_end?.Reason ?? "this node stops")),
            Controllers?.LeaveAsync(isToldToStop: _end is null) ?? Task.CompletedTask, Regions.StopServingAsync(), Duties.StopServingAsync(),
        ]));
    }

    public ClusterOptions Options { get; }

    /// <summary>The section that the options came from.</summary>
    public required IConfigurationSection Settings { get; init; }

    /// <summary>For the log.</summary>
    public required IReadOnlyList<ImportedKey> Imported { get; init; }

    public NodeDuties Duties { get; }

    public NodeRegions Regions { get; }

    public StoreAddress Store { get; }

    /// <summary>Settings that are probably mistakes, with how they were read. Complete once the actor system runs.</summary>
    public List<string> Doubts { get; } = [];

    /// <summary>Tables of the program's own, to be added before the actor system starts.</summary>
    public List<Migration> Migrations { get; } = [];

    /// <summary>Null before the database was prepared.</summary>
    public StoreOrigin? Origin { get; private set; }

    public ClusterSecret Secret { get; }

    public LinkWays Ways { get; }

    /// <summary>To be changed before the actor system starts.</summary>
    public NodeTimes Times { get; set; }

    /// <summary>Serves once this node is a member.</summary>
    public ChatHost Chat => Regions.Chat;

    /// <summary>What messages carry.</summary>
    public FileStore Files => Regions.Journal.Files;

    /// <inheritdoc cref="Times" />
    public ControllerTimes ControllerTimes { get; set; }

    /// <summary>What the program runs once in the cluster.</summary>
    public ImmutableArray<ControllerSetup> ControllerSetups { get; set; } = [];

    /// <summary>Null before this node serves, and where the program has none.</summary>
    public ControllerHost? Controllers { get; private set; }

    /// <summary>Null before the actor system runs.</summary>
    public NodeLife? Life => _life;

    /// <summary>Null before it runs.</summary>
    public ActorSystem? System => _system;

    /// <summary>Null where it makes none.</summary>
    public BackupController? Backups { get; set; }

    /// <summary>By what it judges a cut, once the actor system runs.</summary>
    public DowningRules Rules { get; private set; } = DowningRules.Default;

    /// <summary>Null before the actor system runs.</summary>
    public Witnesses? Witnesses { get; private set; }

    /// <summary>Null before this node is a member.</summary>
    public NodeDiagnostics? NodeDiagnostics { get; private set; }

    /// <summary>How this life ended by itself; null while it has not.</summary>
    public NodeEnd? End => _end;

    /// <summary>Null before the actor system runs.</summary>
    public ShardCensus? Shards { get; private set; }

    /// <summary>It was told to stop, or its life has ended.</summary>
    public bool IsStopping => _stopping != 0;

    /// <summary>What the start waits for; null for nothing.</summary>
    public string? WaitsFor => _waitsFor ?? _life?.WaitsFor;

    public HostState State =>
        _end is not null || _stopping != 0 || !_isTriedOut || _life is not { } life ? HostState.NotServing
        : life.StoreFault is null ? HostState.Serving
        : HostState.StoreAway;

    public ImmutableArray<ChatNode> Nodes
    {
        get
        {
            if (_cluster is null || _life is not { } life) return [];
            var rows = life.Roster.Lives;
            return
            [
                .. _cluster.State.Members.Where(m => m.Status == MemberStatus.Up).OrderBy(m => m, Member.AgeOrdering)
                    .Select(m => rows.FirstOrDefault(l => l.Is(m.UniqueAddress)))
                    .OfType<Life>().Select(l => new ChatNode(l.Name, l.Mode == NodeMode.BackEnd ? "" : l.Url, l.Description)),
            ];
        }
    }

    /// <summary>The node that <c>WithClusterNode</c> gave an actor system.</summary>
    /// <exception cref="InvalidOperationException">It was given none.</exception>
    public static ClusterNode Of(AkkaConfigurationBuilder akka) =>
        s_nodes.TryGetValue(akka, out var node) ? node : throw new InvalidOperationException("This actor system is no node yet: call .WithClusterNode(...) first, inside AddAkka.");

    public static ClusterNode Add(AkkaConfigurationBuilder akka, ClusterNode node)
    {
        s_nodes.Add(akka, node);
        return node;
    }

    /// <summary>Registers, joins or founds; returns when this node is a member, or when its life has ended and the host was told to stop.</summary>
    /// <remarks>Throws nothing for a start that is refused: Akka.Hosting would add words of its own to the one line that says why.</remarks>
    public async Task StartAsync(ActorSystem system, IDependencyResolver services)
    {
        _system = system;
        ThreadPoolGuard.Start();
        var log = services.GetService<ILoggerFactory>().CreateLogger<ClusterNode>();
        var host = services.GetService<IHostApplicationLifetime>();
        try
        {
            await JoinAsync(system, services, log, host).ConfigureAwait(false);
        }
        catch (ClusterStartException refused)
        {
            log.Refused(refused.Message);
            EndWith(new NodeEnd(refused.ExitCode, refused.Message, BeginsAnew: false), host);
        }
        catch (OperationCanceledException) when (IsToldToStop(host))
        {
            // While it waited for the store, or for others.
        }
        if (_end is not null) host?.StopApplication();
    }

    /// <summary>Waits until nothing of this life runs any more, so that the next may take its place.</summary>
    public async Task StopAsync()
    {
        if (_system is { WhenTerminated.IsCompleted: false }) await CoordinatedShutdown.Get(_system).Run(CoordinatedShutdown.ClrExitReason.Instance).ConfigureAwait(false);
        await Duties.EndAsync().ConfigureAwait(false);
    }

    private static bool IsToldToStop(IHostApplicationLifetime? host) => host?.ApplicationStopping.IsCancellationRequested == true;

    private async Task JoinAsync(ActorSystem system, IDependencyResolver services, ILogger log, IHostApplicationLifetime? host)
    {
        foreach (var key in _ignored) log.Ignored(key);
        foreach (var key in Imported.DistinctBy(k => (k.Key, k.Why))) log.Imported(OneLine.Of(key.Key), key.Became.Length > 0 ? key.Became : "nothing", key.Why);
        if (services.GetService<IConfiguration>() is { } configuration) Doubts.AddRange(MisspelledKeys.Warnings(configuration, Settings.Path, Options));
        Doubts.ForEach(log.Doubtful);
        if (system.Settings.Config.GetStringList(AkkaNeighbours.SeedNodes).Count > 0)
            throw new ClusterStartException(
                $"{AkkaNeighbours.SeedNodes} is set, which can form a second cluster. Remove it: nodes find each other through the database.");
        Duties.AddControllers();
        ControllerExtensions.RefuseUnknown(Settings, ControllerSetups);
        _cluster = Cluster.Get(system);
        if (Ways.Transport is null || system.Settings.Config.GetStringList("akka.remote.enabled-transports").Count > 1)
            throw new ClusterStartException("akka.remote names a transport of its own, which would not ask for Cluster:Secret. Remove transport-class and enabled-transports.");
        var stop = host?.ApplicationStopping ?? CancellationToken.None;
        _fronts = [.. services.GetService<IEnumerable<IChatFront>>() ?? []];
        log.Starts(Options.Node.Name, StoreLocation.Describe(Store), _cluster.SelfAddress.ToString());
        await Duties.StartAsync(log, stop).ConfigureAwait(false);
        var former = FormerRoom.All(Store, progress => _waitsFor = progress, log, TimeProvider.System);
        Origin = await StorePreparation.RunAsync(Store, former, waits =>
            Waits(log, waits), new KnownStore(Options.Data, Store), Migrations, stop).ConfigureAwait(false);
        Chat.FormerNames = former.Renamed;
        await Duties.PassCheckersAsync(waits => Waits(log, waits), stop).ConfigureAwait(false);
        _waitsFor = null;
        var rehearsed = Regions.RehearseAsync(system);
        var life = NewLife(system, services.GetService<ISplitBrainResolver>(), rehearsed, log);
        system.ActorOf(Props.Create(() => new CrashEvidence(life.Suspect, life.Shunned)), "crash-evidence");
        system.ActorOf(Props.Create<RemovalEcho>(), "removal-echo");
        ClientSessions.Serve(system, _fronts);
        Admission.Serve(system, () =>
        {
            life.Wake(); // The asker waits for this node's next heartbeat.
            return life.Place.ReadAsync();
        });
        life.StoreWentBack += log.WentBack;
        life.StoreWentBack += Chat.StoreWentBack;
        Regions.Journal.IsAway = () => life.StoreFault is not null || NodeDiagnostics is { IsUnfenced: true };
        StopInOrder(system, life, host);
        Shards = new ShardCensus(system);
        _life = life;
        life.Start();
        Duties.Live(life, log);
        _ = EndWithLifeAsync(system, life, host);
        await Task.WhenAny(life.Joined, life.Ended).WaitAsync(stop).ConfigureAwait(false);
        if (!life.Joined.IsCompleted)
        {
            EndWith(life.Ended.Result, host);
            return;
        }
        await Duties.EnterAsync(life, log, stop).ConfigureAwait(false);
        await rehearsed.ConfigureAwait(false);
        await Regions.StartAsync(system, services).ConfigureAwait(false);
        NodeDiagnostics = new NodeDiagnostics(
            system, life, Store, [ChatRoomRegion.TypeName, PresenceRegion.TypeName, ConferenceRegion.TypeName],
            members => SettingsChecks.OfAkka(system.Settings.Config, members.Count).Concat(SettingsChecks.OfDowning(Options.Downing, Rules.Resolver, members))
                .Concat(Backups?.Warnings ?? []).Concat(Duties.Warnings).OfType<string>(), log)
        {
            Logged = Doubts,
        };
        await NodeDiagnostics.StartAsync(Times.ExaminedEvery).ConfigureAwait(false);
        Regions.Keep(system, services, life);
        _isTriedOut = await TryOutAsync(life, host).ConfigureAwait(false);
        if (_isTriedOut)
        {
            _waitsFor = null;
            // A program whose start fails, as at a port that is taken, must not have taken controllers and jobs.
            (host?.ApplicationStarted ?? new CancellationToken(canceled: true)).Register(() => Serve(life, services.GetService<IServiceProvider>(), log, host));
            return;
        }
        var end = new NodeEnd(ExitCodes.Invariant, $"{_waitsFor}, for {TriedOutWithin.TotalSeconds} s", BeginsAnew: true);
        log.Ends(end.Reason);
        EndWith(end, host);
    }

    private void Serve(NodeLife life, IServiceProvider services, ILogger log, IHostApplicationLifetime? host)
    {
        if (IsStopping) return;
        if (!ControllerSetups.IsEmpty)
        {
            var scopes = services.GetRequiredService<IServiceScopeFactory>();
            Controllers = new ControllerHost(ControllerSetups, life, Store, ControllerTimes, scopes, Duties.EventWriter, services.GetRequiredService<ILogger<ControllerHost>>());
        }
        Duties.Serve(life, services, Leave, log);

        void Leave(string why)
        {
            log.Ends(why);
            EndWith(new NodeEnd(ExitCodes.Down, why, BeginsAnew: true), host);
            _ = Task.Run(() => host?.StopApplication()); // The stop waits for whoever has asked for it.
        }
    }

    /// <summary>Clients are let in once a room and presence have answered: the first call takes the longest, and a region that finds no coordinator would answer nobody.</summary>
    /// <returns>False: only another life of this node can mend it.</returns>
    private async Task<bool> TryOutAsync(NodeLife life, IHostApplicationLifetime? host)
    {
        var since = Stopwatch.GetTimestamp();
        while (!life.Ended.IsCompleted && _stopping == 0 && !IsToldToStop(host))
        {
            try
            {
                await Regions.CallEachAsync().ConfigureAwait(false);
                return true;
            }
            catch (HostException slow)
            {
                if (life.StoreFault is not null || slow.Kind == HostFailure.StoreUnavailable) since = Stopwatch.GetTimestamp();
                else if (Stopwatch.GetElapsedTime(since) > TriedOutWithin) return false;
                _waitsFor = $"its rooms do not answer yet: {slow.Message}";
            }
            await Task.Delay(TimeSpan.FromMilliseconds(200)).ConfigureAwait(false);
        }
        return true;
    }

    /// <summary>Where the actor system of a life is; null: it is no member any more, or not known yet.</summary>
    public string? AddressOf(long life) => _life?.Roster.Find(life) is { State: LifeState.In } known ? known.Address : null;

    /// <summary>This node's own failure detector hears a member.</summary>
    public bool Hears(Life life) => life.State == LifeState.In && _life is { } own && (life.Id == own.Self.Id || own.IsHeard(life));

    /// <summary>Sends all clients and controllers elsewhere; from then on this node takes none.</summary>
    public Task StopServingAsync()
    {
        Interlocked.Exchange(ref _stopping, 1);
        _life?.BeginLeaving();
        return _stopped.Value;
    }

    private void Waits(ILogger log, string reason)
    {
        if (_waitsFor is null) log.Waits(reason);
        _waitsFor = reason;
    }

    private NodeLife NewLife(ActorSystem system, ISplitBrainResolver? own, Task warm, ILogger log)
    {
        Witnesses = new Witnesses(Options.Downing.WitnessList, log);
        system.RegisterOnTermination(Witnesses.Dispose);
        Rules = DowningRules.Of(Options.Downing, own) with { WitnessesSeen = Witnesses.SeenWithin, IsSpared = Options.Downing.Strict ? life => life.Id == Duties.ControllerLife : null };
        var place = MembershipTable.At(Store, Times);
        var self = ActorCluster.Membership.Life.Of(_cluster!, Options.Node.Name).With(Options);
        var joining = new Joining(system, _cluster!, place, self, Rules.Shared(Options.Downing), Secret.Marks, Options, warm, Origin!);
        return new NodeLife(system, place, self, joining, Rules, Times, log) { AdmitsOnlyRegistered = true };
    }

    private void StopInOrder(ActorSystem system, NodeLife life, IHostApplicationLifetime? host)
    {
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "clients-go-elsewhere", async () =>
        {
            // Another member may tell it that it is down before it has read its row.
            if (_end is null && shutdown.ShutdownReason is CoordinatedShutdown.ClusterDowningReason) EndWith(new NodeEnd(ExitCodes.Down, "other members declared it out while it lived", BeginsAnew: true), host);
            await StopServingAsync().ConfigureAwait(false);
            return Akka.Done.Instance;
        });
        // The last: until here the others see that this process lives.
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "life-ends", async () =>
        {
            if (Controllers is { } controllers) await controllers.DisposeAsync().ConfigureAwait(false);
            await Chat.DisposeAsync().ConfigureAwait(false);
            await life.DisposeAsync().ConfigureAwait(false);
            Regions.End();
            await Duties.EndAsync().ConfigureAwait(false);
            return Akka.Done.Instance;
        });
    }

    private void EndWith(NodeEnd end, IHostApplicationLifetime? host)
    {
        if (IsToldToStop(host)) return; // However it ends, nobody wants another life.
        _end = end;
        host?.ApplicationStopping.Register(() => Environment.ExitCode = end.ExitCode); // Akka.Hosting has set its own by then.
    }

    /// <summary>A node that is out stops at once, never in good order: its rooms live elsewhere.</summary>
    private async Task EndWithLifeAsync(ActorSystem system, NodeLife life, IHostApplicationLifetime? host)
    {
        var end = await life.Ended.ConfigureAwait(false);
        if (end.ExitCode == ExitCodes.Left) return;
        if (!life.Joined.IsCompleted) return; // Whoever started it stops it.
        EndWith(end, host);
        _cluster!.Down(_cluster.SelfAddress);
        await Task.WhenAny(system.WhenTerminated, Task.Delay(TimeSpan.FromSeconds(2))).ConfigureAwait(false);
        await CoordinatedShutdown.Get(system).Run(CoordinatedShutdown.ClusterDowningReason.Instance).ConfigureAwait(false);
    }
}
