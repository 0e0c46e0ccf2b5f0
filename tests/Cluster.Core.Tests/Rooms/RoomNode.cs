using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Akka.Remote;

namespace ActorCluster.Tests.Rooms;

/// <summary>A node with rooms and presence in this process; the first founds, others join it.</summary>
internal sealed class RoomNode : INodeView, IAsyncDisposable
{
    private static readonly Lazy<Task> s_warmUp = new(WarmUpAsync);

    private readonly RoomJournal _journal;
    private readonly PresenceStore _presence;

    private RoomNode(StoreAddress store, CallLimits settings, string? config)
    {
        (_journal, _presence) = (new RoomJournal(store), new PresenceStore(store));
        Host = new ChatHost(this, new(this, settings, _journal.Entities, TimeProvider.System, null), _journal);
        var behind = ConfigurationFactory.ParseString(
            """
            akka {
              loglevel = WARNING
              stdout-loglevel = WARNING
              actor.provider = cluster
              remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
              coordinated-shutdown { exit-clr = off, run-by-clr-shutdown-hook = off }
              cluster {
                gossip-interval = 100 ms
                leader-actions-interval = 100 ms
                singleton.hand-over-retry-interval = 100 ms
                sharding.rebalance-interval = 100 ms
              }
            }
            """
        );
        System = ActorSystem.Create(
            "rooms",
            JournalSetup
                .Setup(store)
                .And(
                    BootstrapSetup
                        .Create()
                        .WithConfig(
                            ConfigurationFactory
                                .ParseString(config ?? "")
                                .WithFallback(behind)
                                .WithFallback(ShardRegions.Config)
                                .WithFallback(JournalSetup.Config(store))
                        )
                )
                .And(WireSerializer.Setup([.. RoomWire.Types, .. PresenceWire.Types]))
        );
    }

    /// <summary>On a busy machine, allocating cold shards can take longer than a call waits by default.</summary>
    private static CallLimits Patient => new() { AskTimeout = TimeSpan.FromMinutes(2) };

    public ActorSystem System { get; }

    public ChatHost Host { get; }

    public IActorRef Rooms { get; private set; } = ActorRefs.Nobody;

    public HostState State { get; set; } = HostState.Serving;

    public ImmutableArray<ChatNode> Nodes => [];

    /// <summary>What a program calls.</summary>
    public IChatRooms Client => new ChatRoomClient(Host);

    /// <summary>It is a member when this returns.</summary>
    /// <param name="store">Of all nodes.</param>
    /// <param name="other">One that it joins; null: it founds.</param>
    /// <param name="settings">Bounds of the rooms.</param>
    /// <param name="config">Goes before all other settings.</param>
    /// <param name="placement">Where rooms live.</param>
    public static async Task<RoomNode> StartAsync(
        StoreAddress store,
        RoomNode? other = null,
        CallLimits? settings = null,
        string? config = null,
        IShardAllocationStrategy? placement = null
    )
    {
        await s_warmUp.Value;
        return await JoinAsync(store, other, settings ?? Patient, config, placement);
    }

    /// <summary>
    /// A real node warms up before it serves. On a busy machine, a process's first write or remote call can time out.
    /// </summary>
    private static async Task WarmUpAsync()
    {
        using var store = new TestStore();
        await using var node = await JoinAsync(store.Address, other: null, Patient, config: null, placement: null);
        await using var second = await JoinAsync(store.Address, node, Patient, config: null, placement: null);
        await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(async number =>
                {
                    await second.Client.JoinAsync($"warm-up-{number}", "ann");
                    await node.Client.SayAsync($"warm-up-{number}", "ann", "hello");
                    await new PresenceClient(second.Host).OnlineAsync([$"user-{number}"]);
                })
        );
    }

    private static async Task<RoomNode> JoinAsync(
        StoreAddress store,
        RoomNode? other,
        CallLimits settings,
        string? config,
        IShardAllocationStrategy? placement
    )
    {
        var node = new RoomNode(store, settings, config);
        if (store.IsPostgres && other is null)
            await RoomWarmUp.RunAsync(node.System, "\u0001warm-up", node._journal);
        var cluster = Cluster.Get(node.System);
        await cluster.JoinAsync(Cluster.Get((other ?? node).System).SelfAddress);
        node.Rooms = await ChatRoomRegion.StartAsync(
            node.System,
            new RegionPlan(ChatRoomRegion.TypeName),
            settings,
            node.Host.ActorSetup,
            placement
        );
        var presence = await PresenceRegion.StartAsync(
            node.System,
            new RegionPlan(PresenceRegion.TypeName),
            node._presence,
            TimeProvider.System
        );
        node.Host.Start(node.System, node.Rooms, presence);
        node.Host.Entities.Start(node.System);
        return node;
    }

    /// <summary>Ends it as a crash does: nobody is told.</summary>
    public async Task KillAsync()
    {
        await ((IRemoteActorRefProvider)((ExtendedActorSystem)System).Provider).Transport.Shutdown();
        await System.Terminate();
    }

    public async ValueTask DisposeAsync()
    {
        await Host.Entities.DisposeAsync();
        await CoordinatedShutdown.Get(System).Run(CoordinatedShutdown.ActorSystemTerminateReason.Instance);
        _journal.Dispose();
    }
}
