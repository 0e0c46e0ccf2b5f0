using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Controller;

/// <summary>
/// Hosts all controllers of this node incarnation. A controller is work that runs on one node at a time, and a term is
/// one such run. One loop polls the controllers' rows in the database, and lets each controller's
/// <see cref="ControllerRunner"/> take a step.
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class ControllerHost : IAsyncDisposable
{
    /// <summary>
    /// In a cluster with more members than this, nodes that run no controller poll half as often. The doubled interval
    /// is still shorter than <see cref="ControllerTimes.SuccessionDelay"/>, so the preferred node still sees a free row
    /// before the next node in the order of succession may take it.
    /// </summary>
    private const int LargeClusterThreshold = 10;

    private readonly ControllerTimes _times;
    private readonly MembershipAgent _membership;
    private readonly ILogger _log;
    private readonly ImmutableArray<ControllerRunner> _runners;
    private readonly SemaphoreSlim _wake = new(0);
    private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task _loop;
    private volatile bool _isHosting;
    private volatile bool _isLeaving;
    private volatile bool _isGracefulStop;
    private volatile bool _isDisposed;

    public ControllerHost(
        ImmutableArray<ControllerSetup> setups,
        MembershipAgent membership,
        StoreAddress store,
        ControllerTimes times,
        IServiceScopeFactory scopes,
        EventWriter events,
        ILogger log
    )
    {
        _membership = membership;
        _times = times;
        _log = log;
        Store = new ControllerStore(store);
        _runners =
        [
            .. setups.Select(setup => new ControllerRunner(
                setup,
                times,
                Store,
                membership.Self,
                scopes,
                Wake,
                Environment.FailFast,
                log
            )
            {
                OnTakeover = (term, reason) =>
                    events.Enqueue(db => RecordTakeoverAsync(store, db, setup.Plan, term, reason)),
            }),
        ];
        _loop = Task.Run(RunAsync);
        _ = WakeWhenIncarnationEndsAsync();
    }

    public ControllerStore Store { get; }

    /// <summary>
    /// The controllers' rows as last read, including those of controllers that only other applications have.
    /// </summary>
    public ImmutableArray<ControllerRow> Rows { get; private set; } = [];

    /// <summary>
    /// How long a switch (an operator's request to move a controller) waits for its result. It is 20 % longer than
    /// <see cref="ControllerTimes.SwitchTimeout"/>, the time that the controller's work is given to stop.
    /// </summary>
    public TimeSpan SwitchTimeout => _times.SwitchTimeout * 1.2;

    /// <summary>
    /// Whether this node may run controllers: hosting has begun, and the node is a member that is not leaving.
    /// </summary>
    private bool MayHost =>
        _isHosting
        && !_isLeaving
        && !_membership.Ended.IsCompleted
        && _membership.Snapshot.Find(_membership.Self.Id) is { State: IncarnationState.Up };

    /// <summary>
    /// A warning for each controller that is not running because it waits for a node that is not a member.
    /// </summary>
    public IEnumerable<string> Warnings =>
        from runner in _runners
        join row in Rows on runner.Plan.Name equals row.Name
        where
            runner.Plan.WaitsForItsNode(row, _membership.Snapshot)
            && !_membership.Snapshot.Members.Any(entry => entry.Name == row.Node)
        select $"The controller {row.Name} is not running on any node: "
            + $"because of Cluster:Failover, it waits for {row.Node}. "
            + "Start that node, or switch the controller to another one.";

    /// <summary>Returns the holder, fencing token and order of succession of each controller, for operators.</summary>
    public ImmutableArray<SingletonStatus> Status()
    {
        var rows = Rows;
        var snapshot = _membership.Snapshot;
        return
        [
            .. _runners
                .Select(runner => runner.Plan)
                .Select(plan =>
                    (Plan: plan, Row: rows.FirstOrDefault(r => r.Name == plan.Name) ?? new ControllerRow(plan.Name))
                )
                .Select(s => new SingletonStatus(
                    s.Plan.Name,
                    s.Row.IncarnationId == 0 ? "" : s.Row.Node,
                    s.Row.Token,
                    [.. s.Plan.Succession(snapshot, s.Row).Select(row => row.Name)]
                )),
        ];
    }

    /// <summary>Allows controllers to run on this node. Before this call, the host only reads where they run.</summary>
    public void BeginHosting()
    {
        _isHosting = true;
        Wake();
    }

    /// <summary>Makes the loop read the database immediately.</summary>
    public void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }

    /// <summary>
    /// Stops all controllers on this node and releases them to other nodes. After a timeout, work that has not stopped
    /// is left to <see cref="DisposeAsync"/>.
    /// </summary>
    /// <param name="isGracefulStop">True if an operator stops the node, false if it stops because of a failure.</param>
    public async Task LeaveAsync(bool isGracefulStop)
    {
        _isGracefulStop = isGracefulStop;
        _isLeaving = true;
        Wake();
        await Task.WhenAny(_left.Task, _loop, Task.Delay(_times.SwitchTimeout)).ConfigureAwait(false);
    }

    /// <summary>Stops the loop and ends all terms. No controller runs on this node when the call returns.</summary>
    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;
        Wake();
        await _loop.ConfigureAwait(false);
        await Task.WhenAll(_runners.Select(runner => runner.EndAsync())).ConfigureAwait(false);
        await Store.DisposeAsync().ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        while (!_isDisposed)
        {
            var shouldPause = false;
            try
            {
                shouldPause = !await PollAsync().ConfigureAwait(false);

                // A leaving node that holds no controller may continue its shutdown. The loop still keeps polling, so
                // that this node's proxies of singleton actors find the next host.
                if (shouldPause && _isLeaving && _runners.All(runner => runner.IsIdle))
                    _left.TrySetResult();
            }
            catch (StoreUnavailableException)
            {
                // The membership agent reports the outage. Terms expire by themselves, and a leaving node cannot
                // release its rows.
                shouldPause = true;
                if (_isLeaving && _runners.All(runner => runner.Stop()))
                    return;
            }
            catch (Exception cause)
            {
                _log.PollFailed(cause);
                shouldPause = true;
            }
            if (!shouldPause)
                continue;
            var isIdleInLargeCluster =
                _membership.Snapshot.Members.Count() > LargeClusterThreshold && _runners.All(runner => runner.IsIdle);
            await _wake
                .WaitAsync(TimerAlignment.UntilNextTick(_times.PollInterval * (isIdleInLargeCluster ? 2 : 1)))
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Reads the rows once and takes one step for each controller. Returns true if the next poll should follow
    /// immediately.
    /// </summary>
    private async Task<bool> PollAsync()
    {
        var rows = await Store.ReadAsync().ConfigureAwait(false);
        Rows = rows;
        var shouldPollAgain = false;
        foreach (var runner in _runners)
        {
            var row = rows.FirstOrDefault(r => r.Name == runner.Plan.Name);
            var mayHost = MayHost && !runner.IsUnfit;
            var isRegistered = row?.Hosts.Contains(_membership.Self.Id) == true;
            if (mayHost && !isRegistered)
                shouldPollAgain |= await Store
                    .RegisterHostAsync(runner.Plan.Name, _membership.Self.Id)
                    .ConfigureAwait(false);
            if (!mayHost && isRegistered)
                shouldPollAgain |= await Store
                    .UnregisterHostAsync(runner.Plan.Name, _membership.Self.Id)
                    .ConfigureAwait(false);
            if (row is not null)
                shouldPollAgain |= await runner
                    .StepAsync(row, _membership.Snapshot, mayHost, _isGracefulStop)
                    .ConfigureAwait(false);
        }
        return shouldPollAgain;
    }

    /// <summary>Records for operators that this node has taken over a controller, and why.</summary>
    private async Task RecordTakeoverAsync(
        StoreAddress store,
        StoreSession db,
        ControllerPlan plan,
        long term,
        string reason
    )
    {
        var node = _membership.Self.Name;
        await new HomeTable(store, db, HomeTable.Controller)
            .WriteAsync(new Home(plan.Name, node, _membership.Self.Id, reason))
            .ConfigureAwait(false);
        if (term > 1 && !plan.AlwaysFailsOver)
            await new EventTable(store, db)
                .AddAsync(
                    new(
                        $"term-{plan.Name}-{term}",
                        ClusterEvent.Failover,
                        node,
                        $"{plan.Name} runs on {node}: {reason}"
                    )
                )
                .ConfigureAwait(false);
    }

    private async Task WakeWhenIncarnationEndsAsync()
    {
        await _membership.Ended.ConfigureAwait(false);
        Wake();
    }
}
