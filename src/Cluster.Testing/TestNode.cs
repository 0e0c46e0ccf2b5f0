using System.Collections.Concurrent;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote;
using Akka.Remote.Transport;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Direction = Akka.Remote.Transport.ThrottleTransportAdapter.Direction;

namespace ActorCluster.Testing;

/// <summary>
/// A node of a <see cref="TestCluster"/> across all its incarnations. When it is downed it rejoins, as in production. Network
/// partitions remain in effect after that.
/// </summary>
public sealed class TestNode
{
    private readonly TestCluster _cluster;
    private readonly string _store;
    private readonly Plug _plug = new();
    private readonly ConcurrentDictionary<TestNode, bool> _isCutFrom = [];
    private volatile IHost? _host;
    private volatile ClusterNode? _node;
    private volatile ClusterNode? _started;
    private volatile ActorSystem? _system;
    private volatile bool _isOver;
    private volatile string? _refusal;
    private int _lives;

    internal TestNode(TestCluster cluster, string name, string store, int port)
    {
        (_cluster, Name, _store, Port) = (cluster, name, store, port);
        Ended = Task.Run(() => ClusterHost.RunAsync([], Build));
    }

    /// <summary>The name with which the node was started.</summary>
    public string Name { get; }

    /// <summary>The port of the node's links, in all its incarnations.</summary>
    public int Port { get; }

    /// <summary>Completes when the node ends, with the code with which its process would exit.</summary>
    public Task<int> Ended { get; }

    /// <summary>The number of incarnations that the node has started.</summary>
    public int Lives => _lives;

    /// <summary>Whether the node is a member, reaches the database, and has started everything that your application adds.</summary>
    public bool IsServing =>
        !_isOver && !_plug.IsFrozen && _node is { State.State: HostState.Serving } node && node == _started;

    /// <summary>The actor system of the current incarnation. All other services belong to that incarnation too.</summary>
    public ActorSystem System => Get<ActorSystem>();

    /// <summary>Rooms, as programs on this node call them.</summary>
    public IChatRooms Rooms => Get<IChatRooms>();

    /// <summary>The controllers, as this node sees them.</summary>
    public IControllers Controllers => Get<IControllers>();

    /// <summary>What <c>/cluster/status</c> would say.</summary>
    public ClusterStatus Status => Get<IGatewayNode>().Status();

    internal ClusterNode Features => _node ?? throw NotBegun;

    internal NodeState Node => Features.State;

    private InvalidOperationException NotBegun => new($"{Name} has not begun: await {nameof(ServesWithAsync)} first.");

    /// <summary>Returns a service of the current incarnation.</summary>
    public T Get<T>()
        where T : notnull => (_host ?? throw NotBegun).Services.GetRequiredService<T>();

    /// <summary>A region, or another actor, that your program has registered.</summary>
    public IActorRef Region<T>() => Get<IRequiredActor<T>>().ActorRef;

    /// <summary>Creates an Akka test probe in the current incarnation.</summary>
    public TestProbe CreateTestProbe() => new(System, new XunitAssertions());

    /// <summary>Waits until the node serves, in this incarnation or a later one, together with exactly the given nodes.</summary>
    /// <exception cref="TimeoutException">Not within a minute; says how it is.</exception>
    /// <exception cref="InvalidOperationException">It has ended; says why.</exception>
    public async Task ServesWithAsync(params TestNode[] others)
    {
        var wanted = Among(others.Select(o => o.Name).Append(Name));
        await TestCluster
            .UntilAsync(
                wanted,
                () =>
                    Ended.IsCompleted ? wanted
                    : IsServing ? Among(Node.Nodes.Select(n => n.Name))
                    : Get<IGatewayNode>().Readiness.Reason,
                found => found == wanted
            )
            .ConfigureAwait(false);
        if (Ended.IsCompleted)
            throw new InvalidOperationException(
                $"{Name} has ended with {await Ended.ConfigureAwait(false)}: {_refusal ?? _node?.State.End?.Reason}"
            );

        string Among(IEnumerable<string> names) =>
            $"{Name} serves among {string.Join(", ", names.Order(StringComparer.Ordinal))}";
    }

    /// <summary>Partitions this node from the given nodes: traffic in both directions is dropped from now on.</summary>
    public Task CutAsync(params TestNode[] others) =>
        SetCutsAsync("is partitioned from", others, there: true, back: true);

    /// <summary>Drops what this node sends to the given nodes from now on. What they send still arrives.</summary>
    public Task CutOneWayAsync(params TestNode[] others) =>
        SetCutsAsync("cannot send to", others, there: true, back: null);

    /// <summary>Restores the node's links with the given nodes in both directions, or with all nodes if none are given.</summary>
    public Task HealAsync(params TestNode[] others) =>
        SetCutsAsync(
            "is linked with",
            others is [] ? [.. _cluster.Nodes.Except([this])] : others,
            there: false,
            back: false
        );

    /// <summary>Makes all of the node's calls to the cluster's database fail from now on. Your own connections are not affected.</summary>
    public void CutStore() => Noted("loses the database").IsStoreCut = true;

    /// <summary>Restores the node's access to the database.</summary>
    public void HealStore() => Noted("reaches the database again").IsStoreCut = false;

    /// <summary>
    /// Pauses the node: its actors on the default dispatcher stop, its database calls wait, and its links are silent. Your own
    /// tasks and threads continue.
    /// </summary>
    public Task FreezeAsync()
    {
        Noted("is frozen").Freeze();
        return ThrottleAllAsync();
    }

    /// <summary>Resumes a frozen node, which then discovers what has happened in the meantime.</summary>
    public Task ThawAsync()
    {
        Noted("thaws").Thaw();
        return ThrottleAllAsync();
    }

    /// <summary>Stops the node gracefully, resuming it first if it is frozen, and returns the exit code.</summary>
    public async Task<int> StopAsync()
    {
        if (_plug.IsFrozen)
            await ThawAsync().ConfigureAwait(false);
        return await EndAsync(() => Task.Run(Get<IHostApplicationLifetime>().StopApplication)).ConfigureAwait(false);
    }

    /// <summary>Ends it as if its process were killed: its connections close, its locks are free, and it tells no other node.</summary>
    public Task CrashAsync()
    {
        Noted("crashes").IsStoreCut = true;
        return EndAsync(async () =>
        {
            if (_node is { State: { Membership: { } membership, System: ExtendedActorSystem system } } node)
            {
                if (node.Controllers.Host is { } controllers)
                    await controllers.DisposeAsync().ConfigureAwait(false); // Work ends with its process.
                await membership.Table.DisposeAsync().ConfigureAwait(false);
                system.Abort();
                await system.WhenTerminated.ConfigureAwait(false);
            }
            Get<IHostApplicationLifetime>().StopApplication();
        });
    }

    /// <inheritdoc />
    public override string ToString() => Name;

    private async Task<int> EndAsync(Func<Task> end)
    {
        _isOver = true;
        _plug.Thaw();
        IHost? told = null;
        // An incarnation that is still being built is told once it exists.
        await TestCluster
            .UntilAsync<bool>(
                $"{Name} ends",
                async () =>
                {
                    if (Ended.IsCompleted || told == _host)
                        return Ended.IsCompleted;
                    told = _host;
                    await end().ConfigureAwait(false);
                    return false;
                },
                has => has
            )
            .ConfigureAwait(false);
        return await Ended.ConfigureAwait(false);
    }

    private Plug Noted(string what)
    {
        _cluster.Note($"-- {Name} {what}");
        return _plug;
    }

    private Task SetCutsAsync(string what, TestNode[] others, bool there, bool? back)
    {
        if (there && (others is [] || others.Contains(this)))
            throw new ArgumentException($"Name the other nodes from which to partition {Name}.", nameof(others));
        Noted($"{what} {string.Join<TestNode>(", ", others)}");
        foreach (var other in others)
            (_isCutFrom[other], other._isCutFrom[this]) = (there, back ?? other._isCutFrom.GetValueOrDefault(this));
        return ThrottleAllAsync();
    }

    /// <summary>At once, as a cable does.</summary>
    private Task ThrottleAllAsync() => Task.WhenAll(_cluster.Nodes.Select(node => node.ThrottleAsync()));

    private async Task ThrottleAsync()
    {
        if (_system is not ExtendedActorSystem { Provider: IRemoteActorRefProvider remote } system)
            return;
        var set = Task.WhenAll(
            _cluster
                .Nodes.Where(peer => peer != this && !peer._isOver)
                .Select(async peer =>
                {
                    var address = new Address("akka", system.Name, "127.0.0.1", peer.Port);
                    var (sends, receives) = (Reaches(peer), peer.Reaches(this));
                    // Links that are made later go by the last order alone.
                    if (sends || receives)
                        await remote
                            .Transport.ManagementCommand(
                                new SetThrottle(address, Way(sends, receives), Unthrottled.Instance)
                            )
                            .ConfigureAwait(false);
                    if (!sends || !receives)
                        await remote
                            .Transport.ManagementCommand(
                                new SetThrottle(address, Way(!sends, !receives), Blackhole.Instance)
                            )
                            .ConfigureAwait(false);
                })
        );
        // The next incarnation sets them at its start.
        await Task.WhenAny(set, system.WhenTerminated).ConfigureAwait(false);

        static Direction Way(bool send, bool receive) =>
            send && receive ? Direction.Both
            : send ? Direction.Send
            : Direction.Receive;
    }

    private bool Reaches(TestNode peer) =>
        !_plug.IsFrozen && !peer._plug.IsFrozen && !_isCutFrom.GetValueOrDefault(peer);

    private IHost Build(string[] args)
    {
        if (_isOver)
            throw new ClusterStartException($"{Name} cannot start another incarnation in this test.");
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(new NodeNotes(Name, _cluster.Note));
        _cluster.Services(Name, builder.Services);
        builder.Services.AddClusterServices();
        builder.Services.AddAkka("collab", akka =>
        {
            akka.WithActors(
                (system, _) =>
                {
                    _system = system;
                    // Others keep their cuts by port.
                    return _cluster.Nodes.Any(before => before != this && before.Port == Port)
                        ? ThrottleAllAsync()
                        : ThrottleAsync();
                }
            );
            try
            {
                akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), Set).WithPresence().WithChatRooms();
            }
            catch (ClusterStartException refused)
            {
                _refusal = refused.Message;
                throw;
            }
            _cluster.With(akka);
            akka.AddSetup(_plug)
                .AddHocon(
                    PluggedExecutor.Settings
                        + "\nakka { stdout-loglevel = OFF, remote.dot-netty.tcp.applied-adapters = [trttl] }",
                    HoconAddMode.Prepend
                );
            akka.ConfigureLoggers(loggers =>
                loggers.ClearLoggers().AddLoggerFactory().LogLevel = Akka.Event.LogLevel.WarningLevel
            );
            var node = _node = ClusterNode.Of(akka);
            node.State.Times = _cluster.Times(node.State.Times);
        });
        _host = builder.Build();
        Get<IHostApplicationLifetime>().ApplicationStarted.Register(() => _started = _node);
        Interlocked.Increment(ref _lives);
        return _host;
    }

    private void Set(ClusterOptions options)
    {
        (options.Secret, options.Data) = ("only for tests", Path.Combine(_cluster.Folder, Name));
        options.Store = _store.Contains("Host=", StringComparison.OrdinalIgnoreCase)
            ? new() { Postgres = _store }
            : new() { Sqlite = _store };
        _cluster.Settings(Name, options);
        (options.Node.Name, options.Node.Link, options.Store.Reach) = (
            Name,
            $"127.0.0.1:{Port}",
            _plug.ReachStoreAsync
        );
    }
}
