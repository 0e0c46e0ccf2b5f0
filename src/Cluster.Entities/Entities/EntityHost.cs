using ActorCluster.Common;
using ActorCluster.Membership;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>
/// Composes the services with which a node calls, subscribes to and hosts entities, and runs their shared timer.
/// Thread-safe.
/// </summary>
internal sealed class EntityHost : IEntitySubscriptions, IAsyncDisposable
{
    /// <summary>The name of the actor that receives what entities and other nodes send to this node.</summary>
    public const string InboxName = "actorcluster-chat";

    private const int BatchHeartbeatEveryMs = 2_000;

    /// <summary>The maximum number of subscription renewals that one tick sends.</summary>
    private const int SubscriptionsPerTick = 250;

    /// <summary>
    /// Replaces <see cref="SubscriptionsPerTick"/> while many calls are pending. A subscription makes its entity
    /// recover, and the entities with pending calls should recover first.
    /// </summary>
    private const int SubscriptionsPerBusyTick = 25;

    private static readonly TimeSpan s_tickEvery = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_idleTickEvery = TimeSpan.FromMilliseconds(250);

    private readonly EntitySubscriptions _subscriptions;
    private readonly RestingTimer _timer;
    private readonly Lock _ticking = new();
    private long _batchHeartbeatAtMs;

    public EntityHost(INodeView node, CallLimits limits, EntityJournal journal, TimeProvider clock, Meters? meters)
    {
        var batches = new BatchSender();
        var outbox = new CallOutbox(Regions.Tell, (home, batch) => home.Actor.Tell(batch, batches.Self));
        var routes = new ShardRoutes(outbox, key => Regions.ShardOf(key));
        _subscriptions = new EntitySubscriptions(routes, limits.PassivateAfter);
        routes.MessageToSendFirst = key => _subscriptions.TakeDue(key, EntityCalls.NowMs);
        Limits = limits;
        Setup = new EntitySetup(journal, batches, clock);
        Calls = new EntityCalls(node, limits, Regions, routes, journal.Health, meters, Wake);
        Inbox = new EntityInbox(Regions, Calls, routes, _subscriptions, batches);
        _timer = new RestingTimer(Tick, s_tickEvery, s_idleTickEvery, TimeProvider.System);
    }

    public event Action? CommitsLost;

    /// <summary>
    /// Raised 4 to 20 times a second while the node is a member, with the time of <see cref="EntityCalls.NowMs"/>.
    /// </summary>
    public event Action<long>? Ticked;

    public CallLimits Limits { get; }

    public EntityRegions Regions { get; } = new();

    /// <summary>The dependencies of the entity actors that this node hosts.</summary>
    public EntitySetup Setup { get; }

    public EntityCalls Calls { get; }

    public EntityInbox Inbox { get; }

    /// <summary>Gets each message of the inbox first, with its sender, and returns whether it has handled it.</summary>
    public Func<object, IActorRef, bool>? OtherReceiver { get; set; }

    /// <summary>Starts sending. Call it once the node is a member and its shard regions are connected.</summary>
    public void Start(ActorSystem system)
    {
        Inbox.Open(system.ActorOf(Props.Create(() => new InboxActor(this)), InboxName), system.Log);
        lock (_ticking) // This tick chooses the route of the first calls, so it must not be skipped.
            Tick();
    }

    /// <summary>Switches the timer from its idle interval to its short one, because there is pending work.</summary>
    public void Wake() => _timer.Wake();

    public void Subscribe(string key, IEntityListener listener)
    {
        _subscriptions.Subscribe(key, listener, EntityCalls.NowMs);
        if (_subscriptions.HasDue)
            Wake();
    }

    public void Unsubscribe(string key, IEntityListener listener)
    {
        if (_subscriptions.Unsubscribe(key, listener, EntityCalls.NowMs) is { } owner && Regions.Inbox is { } inbox)
            owner.Tell(new EntitySubscribe(key, Stop: true), inbox);
    }

    /// <summary>
    /// Reports that the database may have lost commits. The actors are invalidated first, so that a subscriber that
    /// reads again cannot reach an actor which remembers lost events.
    /// </summary>
    public void ReportLostCommits()
    {
        Setup.Journal.RecordLostCommits();
        CommitsLost?.Invoke();
    }

    public async ValueTask DisposeAsync()
    {
        Regions.Inbox = null;
        await _timer.DisposeAsync().ConfigureAwait(false);
        Calls.Close();
    }

    /// <summary>Runs the periodic work. Returns whether calls or subscriptions are still pending.</summary>
    private bool Tick()
    {
        if (!_ticking.TryEnter())
            return true;
        try
        {
            var now = EntityCalls.NowMs;
            Calls.Tick(now);
            if (Regions.Inbox is null)
                return true;
            var isBusy = Calls.Count > 2 * SubscriptionsPerTick;
            _subscriptions.SendRenewals(isBusy ? SubscriptionsPerBusyTick : SubscriptionsPerTick, now);
            if (now >= _batchHeartbeatAtMs)
            {
                _batchHeartbeatAtMs = now + BatchHeartbeatEveryMs;
                Setup.Batches.SendHeartbeats();
            }

            Ticked?.Invoke(now);
            return Calls.Count > 0 || _subscriptions.HasDue;
        }
        finally
        {
            _ticking.Exit();
        }
    }

    private sealed class InboxActor(EntityHost host) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (host.OtherReceiver?.Invoke(message, Sender) != true)
                host.Inbox.Receive(message, Context);
        }
    }
}
