using System.Collections.Concurrent;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR.Tests;

/// <summary>
/// Backplanes that hand each other their frames, under a clock that moves by a microsecond a reading, or as the test
/// says.
/// </summary>
internal sealed class MemoryNet : TimeProvider
{
    private readonly ConcurrentDictionary<(long From, long To), bool> _cuts = [];
    private readonly List<MemoryNode> _nodes = [];
    private long _now = TimeSpan.TicksPerHour;

    public Action<ClusterBackplaneOptions> Options { get; init; } = _ => { };

    /// <summary>Timers run on the real clock, unless this stops them.</summary>
    public bool HasNoTimeouts { get; set; }

    public MemoryNode this[int index] => _nodes[index];

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public static async Task<MemoryNet> StartAsync(int nodes = 3, Action<ClusterBackplaneOptions>? options = null)
    {
        var net = new MemoryNet { Options = options ?? (_ => { }) };
        for (var i = 0; i < nodes; i++)
            await net.AddAsync();
        return net;
    }

    public override long GetTimestamp() => Interlocked.Add(ref _now, 10);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, HasNoTimeouts ? Timeout.InfiniteTimeSpan : dueTime, period);

    public async Task<MemoryNode> AddAsync(bool hasMessagePack = true)
    {
        var added = Create(hasMessagePack);
        foreach (var other in _nodes.SkipLast(1))
        {
            Link(other, added);
            Link(added, other);
        }
        await SettleAsync();
        added.Backplane.Readiness.Open();
        return added;
    }

    /// <summary>A node that has not joined.</summary>
    public MemoryNode Create(bool hasMessagePack = true)
    {
        var options = new ClusterBackplaneOptions();
        Options(options);
        var backplane = new Backplane(
            new OptionsWrapper<ClusterBackplaneOptions>(options),
            NullLoggerFactory.Instance,
            this
        );
        var hubs = new ServiceCollection().AddLogging().AddSingleton(backplane).AddSignalR().AddClusterBackplane();
        if (hasMessagePack)
            hubs.AddMessagePackProtocol();
        _nodes.Add(new MemoryNode(100 + _nodes.Count, backplane, hubs.Services.BuildServiceProvider()));
        return _nodes[^1];
    }

    public void Cut(MemoryNode node)
    {
        foreach (var other in _nodes)
            _cuts[(node.Uid, other.Uid)] = _cuts[(other.Uid, node.Uid)] = true;
    }

    public void CutOneWay(MemoryNode from, MemoryNode to) => _cuts[(from.Uid, to.Uid)] = true;

    public Task HealAsync()
    {
        _cuts.Clear();
        return SettleAsync();
    }

    public void Remove(MemoryNode node)
    {
        Cut(node);
        foreach (var other in _nodes)
            other.Backplane.RemovePeer(node.Uid);
    }

    public Task PassAsync(TimeSpan time)
    {
        Interlocked.Add(ref _now, time.Ticks);
        return SettleAsync();
    }

    /// <summary>Ticks until all links that are not cut hold a lease, and have nothing on its way.</summary>
    public Task SettleAsync() =>
        Eventually.IsAsync(
            "all links are idle",
            () =>
            {
                _nodes.ForEach(node => node.Backplane.Tick());
                return _nodes.All(IsIdle);
            },
            () => "one that is not"
        );

    private bool IsIdle(MemoryNode node)
    {
        var context = node.Backplane.Node;
        lock (context.Gate)
        {
            return node.Backplane.Mesh.Peers.All(peer =>
                _cuts.ContainsKey((node.Uid, peer.Uid))
                || _cuts.ContainsKey((peer.Uid, node.Uid))
                || (peer.Link.HasLease(context.Now) && peer.Link is { Backlog: 0, IsSuspended: false })
            );
        }
    }

    public void Link(MemoryNode from, MemoryNode to) =>
        from.Backplane.AddPeer(from.Uid, to.Uid, $"node{to.Uid}", frame =>
        {
            if (_cuts.ContainsKey((from.Uid, to.Uid)))
                return;
            Interlocked.Add(ref to.BytesReceived, frame.Data.Length);
            to.Backplane.Receive(frame);
        });
}

internal sealed class MemoryNode(long uid, Backplane backplane, IServiceProvider services)
{
    public long BytesReceived;

    public long Uid => uid;

    public Backplane Backplane => backplane;

    public HubLifetimeManager<TestHub> Hub => Get<HubLifetimeManager<TestHub>>();

    public IHubDirectory<TestHub> Directory => Get<IHubDirectory<TestHub>>();

    public T Get<T>()
        where T : notnull => services.GetRequiredService<T>();

    public async Task<FakeClient> ConnectAsync(
        string id,
        string? user = null,
        string protocol = "json",
        params string[] groups
    )
    {
        var client = new FakeClient(id, user, Get<IHubProtocolResolver>().GetProtocol(protocol, null)!, Hub);
        await Hub.OnConnectedAsync(client.Connection);
        foreach (var group in groups)
            await Hub.AddToGroupAsync(id, group);
        return client;
    }
}
