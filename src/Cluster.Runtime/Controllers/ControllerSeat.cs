using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Controllers;

/// <summary>One controller on this node: carries out what <see cref="ControllerRule"/> decides.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ControllerSeat(
    ControllerSetup setup,
    ControllerTimes times,
    ControllerStore store,
    Incarnation self,
    IServiceScopeFactory scopes,
    Action wake,
    Action<string> endProcess,
    ILogger log
)
{
    private readonly ControllerMemory _memory = new(setup.Plan, times);
    private readonly RestartPause _pause = new(TimeSpan.FromSeconds(0.5));
    private ControllerWork? _work;
    private TimeSpan _renewedAt;
    private TimeSpan _heldSince;
    private TimeSpan _stopAt;
    private TimeSpan? _beginsAgainAt;
    private bool _isMissed;

    public ControllerPlan Plan => setup.Plan;

    public bool IsUnfit => setup.IsUnfit?.Invoke() == true;

    /// <summary>Called with the term and the reason when this incarnation takes the controller.</summary>
    public Action<long, string>? Came { get; init; }

    /// <summary>Nothing of it runs here.</summary>
    public bool IsIdle => _work is null;

    private TimeSpan Now => times.Clock.GetElapsedTime(0);

    /// <summary>One step; true if the next should follow at once.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer. The next look at the row tells what came of it.</exception>
    public async Task<bool> TurnAsync(
        ControllerRow row,
        MembershipSnapshot snapshot,
        bool mayHost,
        bool isToldToStop = false
    )
    {
        var now = Now;
        _memory.Saw(row, snapshot, store.Timeline, now);
        if (_work?.Ended.IsCompleted == true && (row.IncarnationId, row.Token) != (self.Id, _work.Term.Token))
            _work = null;
        LookAfterWork(now);
        var sight = _memory.Sight(self.Id, mayHost, Own(now), now) with
        {
            WaitsForItsNode = Plan.WaitsForItsNode(row, snapshot),
            GivesBack = snapshot.Live.Options.Failover.GivesBackAt(
                TimeOnly.FromTimeSpan(times.Clock.GetLocalNow().TimeOfDay)
            ),
        };
        WarnWhereNobodyMay(sight);
        switch (ControllerRule.Next(sight, Plan.ModeIn(snapshot), times))
        {
            case ControllerStep.Take:
                return await TakeAsync(row, snapshot).ConfigureAwait(false);
            case ControllerStep.Renew:
                await RenewAsync(row).ConfigureAwait(false);
                return false;
            case ControllerStep.Stop:
                _stopAt = now;
                _work!.Stop();
                return false; // Its end wakes the loop.
            case ControllerStep.Lose:
                if (!_work!.Term.IsOver)
                    log.Loses(Plan.Name, _work.Term.Token);
                _work.Lose();
                return false;
            case ControllerStep.Release:
                await store
                    .ReleaseAsync(
                        row,
                        keepsName: !mayHost
                            && !IsUnfit
                            && (isToldToStop ? Plan.WaitsAfterStop(snapshot) : sight.WaitsForItsNode)
                    )
                    .ConfigureAwait(false);
                _work = null;
                return true;
            case ControllerStep.Prefer:
                return await store
                    .WantAsync(row, ControllerRule.Preferred(sight, Plan.ModeIn(snapshot), times)!.Name)
                    .ConfigureAwait(false);
            case ControllerStep.Stay:
                return await store.WantAsync(row, "").ConfigureAwait(false);
            default:
                return false;
        }
    }

    /// <summary>Asks its work to end; true once it has.</summary>
    public bool Stop()
    {
        _work?.Stop();
        return _work?.Ended.IsCompleted != false;
    }

    /// <summary>Nothing of it runs here when this returns.</summary>
    public async Task EndAsync()
    {
        if (_work is not { } work)
            return;
        work.Lose();
        await work.Ended.ConfigureAwait(false);
    }

    private OwnTerm? Own(TimeSpan now) =>
        _work is { } work
            ? new OwnTerm(
                work.Term.Token,
                work.Ended.IsCompleted,
                work.IsToldToStop,
                _beginsAgainAt is not { } at || now >= at,
                now - _renewedAt,
                now - _heldSince
            )
            : null;

    private void LookAfterWork(TimeSpan now)
    {
        if (_work is not { } work)
            return;
        if (!work.Ended.IsCompleted)
        {
            if (!work.IsToldToStop || now - _stopAt < times.SwitchWithin)
                return;
            log.DoesNotEnd(Plan.Name, times.SwitchWithin.TotalSeconds);
            _stopAt = now;
        }
        else if (!work.IsToldToStop && _beginsAgainAt is null)
        {
            var pause = _pause.After(work.RanFor);
            _beginsAgainAt = now + pause;
            if (work.Ended.Result is { } cause)
                log.Failed(cause, Plan.Name, pause);
            else
                log.EndedByItself(Plan.Name, pause);
        }
    }

    private void WarnWhereNobodyMay(ControllerSight sight)
    {
        var isMissed = sight.Succession.IsEmpty && sight.FreeFor >= times.MissedAfter;
        if (isMissed && !_isMissed)
            log.NobodyMay(Plan.Name, Plan.Hosts.IsEmpty ? "all that have it" : string.Join(", ", Plan.Hosts));
        _isMissed = isMissed;
    }

    private async Task<bool> TakeAsync(ControllerRow row, MembershipSnapshot snapshot)
    {
        var asked = Now; // Before the call: nobody else's wait can have begun earlier.
        var token = row.NextToken(store.Timeline);
        if (!await store.TakeAsync(row, self.Name, self.Id).ConfigureAwait(false))
            return false;
        if (row.IncarnationId != self.Id)
        {
            _heldSince = asked;
            Came?.Invoke(token, Plan.WhyTo(snapshot.Find(self.Id) ?? self, row, snapshot));
        }
        (_renewedAt, _beginsAgainAt) = (asked, null);
        log.Begins(Plan.Name, token);
        _work = new ControllerWork(Plan.Name, token, asked, times, RunAsync, endProcess);
        _ = WakeAfterAsync(_work);
        return true;
    }

    private async Task RenewAsync(ControllerRow row)
    {
        var asked = Now;
        if (await store.RenewAsync(Plan.Name, row.Token, self.Id).ConfigureAwait(false))
        {
            _renewedAt = asked;
            _work!.Renewed(asked);
        }
        else
        {
            if (!_work!.Term.IsOver)
                log.Loses(Plan.Name, row.Token);
            _work.Lose(); // This incarnation is down, or another one holds the row.
        }
    }

    private async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        await using var scope = scopes.CreateAsyncScope();
        await setup.Make(scope.ServiceProvider).RunAsync(term, stop).ConfigureAwait(false);
    }

    private async Task WakeAfterAsync(ControllerWork work)
    {
        await work.Ended.ConfigureAwait(false);
        log.Ended(Plan.Name, work.Term.Token);
        wake();
    }
}
