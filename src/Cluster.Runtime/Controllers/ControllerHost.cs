using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Controllers;

/// <summary>All controllers of this incarnation. One loop reads their rows and lets each take its step.</summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class ControllerHost : IAsyncDisposable
{
    /// <summary>Of more members, those that run nothing look half as often: still within <see cref="ControllerTimes.Patience"/>.</summary>
    private const int ManyAbove = 10;

    private readonly ControllerTimes _times;
    private readonly MembershipAgent _membership;
    private readonly ILogger _log;
    private readonly ImmutableArray<ControllerSeat> _seats;
    private readonly SemaphoreSlim _wake = new(0);
    private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task _loop;
    private volatile bool _isHosting;
    private volatile bool _isLeaving;
    private volatile bool _isToldToStop;
    private volatile bool _isOver;

    public ControllerHost(
        ImmutableArray<ControllerSetup> setups,
        MembershipAgent membership,
        StoreAddress store,
        ControllerTimes times,
        IServiceScopeFactory scopes,
        EventWriter chronicle,
        ILogger log
    )
    {
        (_membership, _times, _log, Store) = (membership, times, log, new ControllerStore(store));
        _seats =
        [
            .. setups.Select(setup => new ControllerSeat(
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
                Came = (term, why) => chronicle.Note(db => NoteAsync(store, db, setup.Plan, term, why)),
            }),
        ];
        _loop = Task.Run(RunAsync);
        _ = WakeAtEndAsync();
    }

    public ControllerStore Store { get; }

    /// <summary>As they were read last; those of other programs among them.</summary>
    public ImmutableArray<ControllerRow> Rows { get; private set; } = [];

    /// <summary>How long a switch waits for its end: somewhat longer than work may take to end.</summary>
    public TimeSpan SwitchWithin => _times.SwitchWithin * 1.2;

    /// <summary>This node is a member, and does not leave.</summary>
    private bool MayHost =>
        _isHosting
        && !_isLeaving
        && !_membership.Ended.IsCompleted
        && _membership.Snapshot.Find(_membership.Self.Id) is { State: IncarnationState.Up };

    /// <summary>For the diagnostics.</summary>
    public IEnumerable<string> Warnings =>
        from seat in _seats
        join row in Rows on seat.Plan.Name equals row.Name
        where
            seat.Plan.WaitsForItsNode(row, _membership.Snapshot)
            && !_membership.Snapshot.Members.Any(entry => entry.Name == row.Node)
        select $"The controller {row.Name} runs nowhere: by Cluster:Failover it waits for {row.Node}. Start that node, or switch it.";

    /// <summary>How things stand, for people.</summary>
    public ImmutableArray<SingletonStatus> Status()
    {
        var (rows, snapshot) = (Rows, _membership.Snapshot);
        return
        [
            .. _seats
                .Select(seat => seat.Plan)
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

    /// <summary>Until this call it only reads where the controllers run.</summary>
    public void BeginHosting()
    {
        _isHosting = true;
        Wake();
    }

    /// <summary>Looks at the store now.</summary>
    public void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }

    /// <summary>Ends all work here and lets others begin. Work that does not end is left to <see cref="DisposeAsync"/> after a while.</summary>
    /// <param name="isToldToStop">By an operator, and not for a fault.</param>
    public async Task LeaveAsync(bool isToldToStop)
    {
        _isToldToStop = isToldToStop;
        _isLeaving = true;
        Wake();
        await Task.WhenAny(_left.Task, _loop, Task.Delay(_times.SwitchWithin)).ConfigureAwait(false);
    }

    /// <summary>Nothing runs any more when this returns.</summary>
    public async ValueTask DisposeAsync()
    {
        _isOver = true;
        Wake();
        await _loop.ConfigureAwait(false);
        await Task.WhenAll(_seats.Select(seat => seat.EndAsync())).ConfigureAwait(false);
        await Store.DisposeAsync().ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        while (!_isOver)
        {
            var isDone = false;
            try
            {
                isDone = !await TurnAsync().ConfigureAwait(false);

                // It goes on reading, so that the proxies of singleton actors find the next host.
                if (isDone && _isLeaving && _seats.All(seat => seat.IsIdle))
                    _left.TrySetResult();
            }
            catch (StoreUnavailableException)
            {
                isDone = true; // The node tells of it. Terms end by themselves, and whoever leaves cannot give back its rows.
                if (_isLeaving && _seats.All(seat => seat.Stop()))
                    return;
            }
            catch (Exception cause)
            {
                _log.LookFailed(cause);
                isDone = true;
            }
            if (!isDone)
                continue;
            var isOneOfMany = _membership.Snapshot.Members.Count() > ManyAbove && _seats.All(seat => seat.IsIdle);
            await _wake.WaitAsync(Beat.Until(_times.LookEvery * (isOneOfMany ? 2 : 1))).ConfigureAwait(false);
        }
    }

    /// <summary>One look and a step of each; true if the next should follow at once.</summary>
    private async Task<bool> TurnAsync()
    {
        var rows = await Store.ReadAsync().ConfigureAwait(false);
        Rows = rows;
        var goesOn = false;
        foreach (var seat in _seats)
        {
            var row = rows.FirstOrDefault(r => r.Name == seat.Plan.Name);
            var (mayHost, isHost) = (MayHost && !seat.IsUnfit, row?.Hosts.Contains(_membership.Self.Id) == true);
            if (mayHost && !isHost)
                goesOn |= await Store.EnterAsync(seat.Plan.Name, _membership.Self.Id).ConfigureAwait(false);
            if (!mayHost && isHost)
                goesOn |= await Store.LeaveAsync(seat.Plan.Name, _membership.Self.Id).ConfigureAwait(false);
            if (row is not null)
                goesOn |= await seat.TurnAsync(row, _membership.Snapshot, mayHost, _isToldToStop).ConfigureAwait(false);
        }
        return goesOn;
    }

    private async Task NoteAsync(StoreAddress store, StoreSession db, ControllerPlan plan, long term, string why)
    {
        var node = _membership.Self.Name;
        await new HomeTable(store, db, HomeTable.Controller)
            .WriteAsync(new Home(plan.Name, node, _membership.Self.Id, why))
            .ConfigureAwait(false);
        if (term > 1 && !plan.AlwaysFailsOver)
            await new EventTable(store, db)
                .AddAsync(
                    new($"term-{plan.Name}-{term}", ClusterEvent.Failover, node, $"{plan.Name} runs on {node}: {why}")
                )
                .ConfigureAwait(false);
    }

    private async Task WakeAtEndAsync()
    {
        await _membership.Ended.ConfigureAwait(false);
        Wake();
    }
}
