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
/// A node of a <see cref="TestCluster"/> across all its incarnations. An incarnation is one run of the node, with its
/// own host and actor system. When the node is downed, it rejoins as a new incarnation, as in production. Network
/// partitions remain in effect after that.
/// </summary>
public sealed class TestNode
{
    private readonly TestCluster _cluster;
    private readonly string _store;
    private readonly NodeFaultSwitches _faults = new();
    private readonly ConcurrentDictionary<TestNode, bool> _dropsTrafficTo = [];
    private volatile IHost? _host;
    private volatile ClusterNode? _node;

    // The last incarnation whose host has finished starting. It differs from _node while a new one is starting.
    private volatile ClusterNode? _started;
    private volatile ActorSystem? _system;
    private volatile bool _isEnding;
    private volatile string? _startError;
    private int _incarnations;

    internal TestNode(TestCluster cluster, string name, string store, int port)
    {
        _cluster = cluster;
        Name = name;
        _store = store;
        Port = port;
        Ended = Task.Run(() => ClusterHost.RunAsync([], Build));
    }

    /// <summary>The name with which the node was started.</summary>
    public string Name { get; }

    /// <summary>The port on which the node listens for other nodes. It is the same in all incarnations.</summary>
    public int Port { get; }

    /// <summary>Completes when the node ends, with the code with which its process would exit.</summary>
    public Task<int> Ended { get; }

    /// <summary>The number of incarnations that the node has started.</summary>
    public int Lives => _incarnations;

    /// <summary>
    /// Whether the node is a member, reaches the database, and has started everything that your application adds.
    /// </summary>
    public bool IsServing =>
        !_isEnding && !_faults.IsFrozen && _node is { State.State: HostState.Serving } node && node == _started;

    /// <summary>
    /// The actor system of the current incarnation. All other services belong to that incarnation too.
    /// </summary>
    public ActorSystem System => Get<ActorSystem>();

    /// <summary>The chat rooms service of the current incarnation.</summary>
    public IChatRooms Rooms => Get<IChatRooms>();

    /// <summary>The controllers, which are services that run on one node at a time, as this node sees them.</summary>
    public IControllers Controllers => Get<IControllers>();

    /// <summary>The status that <c>/cluster/status</c> would return.</summary>
    public ClusterStatus Status => Get<IGatewayNode>().Status();

    internal ClusterNode Features => _node ?? throw NotStartedError;

    internal NodeState Node => Features.State;

    private InvalidOperationException NotStartedError =>
        new($"{Name} has not started yet: await {nameof(ServesWithAsync)} first.");

    /// <summary>Returns a service of the current incarnation.</summary>
    public T Get<T>()
        where T : notnull => (_host ?? throw NotStartedError).Services.GetRequiredService<T>();

    /// <summary>Returns a shard region, or another actor, that your program has registered.</summary>
    public IActorRef Region<T>() => Get<IRequiredActor<T>>().ActorRef;

    /// <summary>Creates an Akka test probe in the current incarnation.</summary>
    public TestProbe CreateTestProbe() => new(System, new XunitAssertions());

    /// <summary>
    /// Waits until the node serves, in this incarnation or a later one, together with exactly the given nodes.
    /// </summary>
    /// <exception cref="TimeoutException">
    /// That did not happen within a minute. The message gives the node's actual state.
    /// </exception>
    /// <exception cref="InvalidOperationException">The node has ended. The message gives the reason.</exception>
    public async Task ServesWithAsync(params TestNode[] others)
    {
        var expected = DescribeMembers(others.Select(o => o.Name).Append(Name));
        await TestCluster.UntilAsync(expected, DescribeState, found => found == expected).ConfigureAwait(false);
        if (Ended.IsCompleted)
            throw new InvalidOperationException(
                $"{Name} has ended with exit code {await Ended.ConfigureAwait(false)}: "
                    + $"{_startError ?? _node?.State.End?.Reason}"
            );

        string DescribeState()
        {
            if (Ended.IsCompleted)
                return expected; // Ends the wait, so that the reason can be reported immediately.
            return IsServing ? DescribeMembers(Node.Nodes.Select(n => n.Name)) : Get<IGatewayNode>().Readiness.Reason;
        }

        string DescribeMembers(IEnumerable<string> names) =>
            $"{Name} serves among {string.Join(", ", names.Order(StringComparer.Ordinal))}";
    }

    /// <summary>Partitions this node from the given nodes: traffic in both directions is dropped from now on.</summary>
    /// <remarks>No third node relays it.</remarks>
    public Task CutAsync(params TestNode[] others) =>
        SetPartitionsAsync("is partitioned from", others, dropOutgoing: true, dropIncoming: true);

    /// <summary>Drops what this node sends to the given nodes from now on. What they send still arrives.</summary>
    public Task CutOneWayAsync(params TestNode[] others) =>
        SetPartitionsAsync("cannot send to", others, dropOutgoing: true, dropIncoming: null);

    /// <summary>
    /// Restores the node's links with the given nodes in both directions, or with all nodes if none are given.
    /// </summary>
    public Task HealAsync(params TestNode[] others) =>
        SetPartitionsAsync(
            "is linked with",
            others is [] ? [.. _cluster.Nodes.Except([this])] : others,
            dropOutgoing: false,
            dropIncoming: false
        );

    /// <summary>
    /// Makes all of the node's calls to the cluster's database fail from now on. Your own connections are not affected.
    /// </summary>
    public void CutStore() => RecordFault("loses the database").IsStoreDisconnected = true;

    /// <summary>Restores the node's access to the database.</summary>
    public void HealStore() => RecordFault("reaches the database again").IsStoreDisconnected = false;

    /// <summary>
    /// Pauses the node: its actors on the default dispatcher stop, its database calls wait, and its links are silent.
    /// Your own tasks and threads continue.
    /// </summary>
    public Task FreezeAsync()
    {
        RecordFault("is frozen").Freeze();
        return ThrottleAllAsync();
    }

    /// <summary>Resumes a frozen node, which then discovers what has happened in the meantime.</summary>
    public Task ThawAsync()
    {
        RecordFault("thaws").Thaw();
        return ThrottleAllAsync();
    }

    /// <summary>Stops the node gracefully, resuming it first if it is frozen, and returns the exit code.</summary>
    public async Task<int> StopAsync()
    {
        if (_faults.IsFrozen)
            await ThawAsync().ConfigureAwait(false);
        return await EndAsync(() => Task.Run(Get<IHostApplicationLifetime>().StopApplication)).ConfigureAwait(false);
    }

    /// <summary>
    /// Ends the node as if its process were killed: its connections close, its locks are released, and it notifies no
    /// other node.
    /// </summary>
    public Task CrashAsync()
    {
        RecordFault("crashes").IsStoreDisconnected = true;
        return EndAsync(async () =>
        {
            if (_node is { State: { Membership: { } membership, System: ExtendedActorSystem system } } node)
            {
                if (node.Controllers.Host is { } controllers)
                    await controllers.DisposeAsync().ConfigureAwait(false); // A crash would end their work too.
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
        _isEnding = true;
        _faults.Thaw();
        IHost? endedHost = null;
        // An incarnation that is still being built is ended as soon as its host exists.
        await TestCluster
            .UntilAsync<bool>(
                $"{Name} ends",
                async () =>
                {
                    if (Ended.IsCompleted || endedHost == _host)
                        return Ended.IsCompleted;
                    endedHost = _host;
                    await end().ConfigureAwait(false);
                    return false;
                },
                hasEnded => hasEnded
            )
            .ConfigureAwait(false);
        return await Ended.ConfigureAwait(false);
    }

    /// <summary>Records a fault injection in the cluster's notes, and returns the switches to apply it.</summary>
    private NodeFaultSwitches RecordFault(string description)
    {
        _cluster.Note($"-- {Name} {description}");
        return _faults;
    }

    /// <summary>
    /// Sets whether traffic to and from the other nodes is dropped. A null value leaves that direction unchanged.
    /// </summary>
    private Task SetPartitionsAsync(string description, TestNode[] others, bool dropOutgoing, bool? dropIncoming)
    {
        if (dropOutgoing && (others is [] || others.Contains(this)))
            throw new ArgumentException($"Specify the other nodes from which to partition {Name}.", nameof(others));
        RecordFault($"{description} {string.Join<TestNode>(", ", others)}");
        foreach (var other in others)
        {
            _dropsTrafficTo[other] = dropOutgoing;
            other._dropsTrafficTo[this] = dropIncoming ?? other._dropsTrafficTo.GetValueOrDefault(this);
        }
        return ThrottleAllAsync();
    }

    /// <summary>
    /// Applies the partitions on all nodes concurrently, because a real partition affects both sides at once.
    /// </summary>
    private Task ThrottleAllAsync() => Task.WhenAll(_cluster.Nodes.Select(node => node.ThrottleAsync()));

    private async Task ThrottleAsync()
    {
        if (_system is not ExtendedActorSystem { Provider: IRemoteActorRefProvider remote } system)
            return;
        var applied = Task.WhenAll(
            _cluster
                .Nodes.Where(peer => peer != this && !peer._isEnding)
                .Select(async peer =>
                {
                    var address = new Address("akka", system.Name, "127.0.0.1", peer.Port);
                    var sends = Reaches(peer);
                    var receives = peer.Reaches(this);
                    // Akka's throttle adapter applies only the last command for an address to connections that are
                    // opened later. So the blackhole, which drops the traffic, must be set last.
                    if (sends || receives)
                        await remote
                            .Transport.ManagementCommand(
                                new SetThrottle(address, ToDirection(sends, receives), Unthrottled.Instance)
                            )
                            .ConfigureAwait(false);
                    if (!sends || !receives)
                        await remote
                            .Transport.ManagementCommand(
                                new SetThrottle(address, ToDirection(!sends, !receives), Blackhole.Instance)
                            )
                            .ConfigureAwait(false);
                })
        );
        // If the system terminates first, the next incarnation applies the partitions at its start.
        await Task.WhenAny(applied, system.WhenTerminated).ConfigureAwait(false);

        static Direction ToDirection(bool send, bool receive) =>
            (send, receive) switch
            {
                (true, true) => Direction.Both,
                (true, false) => Direction.Send,
                _ => Direction.Receive,
            };
    }

    private bool Reaches(TestNode peer) =>
        !_faults.IsFrozen && !peer._faults.IsFrozen && !_dropsTrafficTo.GetValueOrDefault(peer);

    private IHost Build(string[] args)
    {
        if (_isEnding)
            throw new ClusterStartException($"{Name} cannot start another incarnation in this test.");
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(new NodeLogCollector(Name, _cluster.Note));
        _cluster.Services(Name, builder.Services);
        builder.Services.AddClusterServices();
        builder.Services.AddAkka("collab", akka =>
        {
            akka.WithActors(
                (system, _) =>
                {
                    _system = system;
                    // The other nodes' throttle adapters remember partitions by address. If this node reuses an earlier
                    // node's port, it would inherit that node's partitions, so update all nodes.
                    return _cluster.Nodes.Any(earlier => earlier != this && earlier.Port == Port)
                        ? ThrottleAllAsync()
                        : ThrottleAsync();
                }
            );
            try
            {
                akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), ConfigureOptions)
                    .WithPresence()
                    .WithChatRooms();
            }
            catch (ClusterStartException error)
            {
                _startError = error.Message;
                throw;
            }
            _cluster.With(akka);
            // "trttl" is Akka.Remote's throttle adapter, with which ThrottleAsync drops traffic.
            akka.AddSetup(_faults)
                .AddHocon(
                    FreezableExecutor.Settings
                        + "\nakka { stdout-loglevel = OFF, remote.dot-netty.tcp.applied-adapters = [trttl] }",
                    HoconAddMode.Prepend
                );
            akka.ConfigureLoggers(loggers =>
                loggers.ClearLoggers().AddLoggerFactory().LogLevel = Akka.Event.LogLevel.WarningLevel
            );
            var node = _node = ClusterNode.GetOrAdd(akka);
            node.State.Times = _cluster.Times(node.State.Times);
            // Past this limit a node ends its process. Here that is the whole test run, which a busy machine can delay.
            node.Controllers.Times = node.Controllers.Times with { StopTimeout = TestCluster.DefaultTimeout };
        });
        _host = builder.Build();
        Get<IHostApplicationLifetime>().ApplicationStarted.Register(() => _started = _node);
        Interlocked.Increment(ref _incarnations);
        return _host;
    }

    private void ConfigureOptions(ClusterOptions options)
    {
        options.Secret = "only for tests";
        options.Data = Path.Combine(_cluster.Folder, Name);
        options.Store = _store.Contains("Host=", StringComparison.OrdinalIgnoreCase)
            ? new() { Postgres = _store }
            : new() { Sqlite = _store };
        _cluster.Settings(Name, options);
        options.Node.Name = Name;
        options.Node.Link = $"127.0.0.1:{Port}";
        options.Store.BeforeAccess = _faults.BeforeStoreCallAsync;
    }
}
